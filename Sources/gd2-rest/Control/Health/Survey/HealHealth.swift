import Feature
import Formats
import GlusterModel
import RESTAPI
import Volgen
import VolumeData

/// The findings about pending heals and split brain.
enum HealHealth {
    struct Conflict: Sendable {
        var entry: HealEntry
        /// The brick with the newest copy. `latest-mtime` is only a fallback: it rejects attribute
        /// conflicts (GlusterFS afr-self-heal-common.c), and the self-heal daemon can make the
        /// times that it compares equal.
        var source: String?
    }

    /// Examines the pending entries only of the volumes that can have a split brain.
    static func findings(of volumes: [SurveyedVolume], _ core: any VolumeCore) async
        -> [FeatureFinding]
    {
        let healed = volumes.filter { $0.volume.topology.layout.isHealed && !$0.bricks.isEmpty }
        // A brick that is down explains a backlog, so those volumes come last.
        let suspects = healed.filter(isSuspect).sorted {
            $0.bricks.count(where: \.isDown) < $1.bricks.count(where: \.isDown)
        }.prefix(Limits.splitBrainVolumes).map(\.volume)
        let found = await suspects.gather { volume in
            let bricks = await HealRoutes.info(of: volume, core)
            let judge = await HealSurvey.judge(volume, bricks, turns: 1, core)
            let conflicts = volume.topology.bricks.flatMap { brick in
                judge.splitBrains(of: brick.index).map { entry in
                    Conflict(
                        entry: entry,
                        source: judge.newestCopy(of: entry, on: brick).map(core.name))
                }
            }
            return [(volume.id, conflicts)]
        }
        let split = Dictionary(found) { $1 }
        return healed.flatMap { findings(of: $0, splitBrains: split[$0.volume.id] ?? []) }
    }

    static func findings(of surveyed: SurveyedVolume, splitBrains: [Conflict]) -> [FeatureFinding] {
        let total = surveyed.sets.map(surveyed.backlog).reduce(0, +)
        let split = splitBrain(splitBrains, surveyed.volume)
        // Waiting does not heal a split brain.
        let isExplained = split != nil && total <= Set(splitBrains.map(\.entry.gfid)).count
        let waiting = isExplained ? nil : backlog(of: surveyed, total: total)
        let stall = waiting.flatMap { stalled(surveyed, waiting: $0) }
        return [split, stall ?? pending(surveyed, waiting: waiting)].compactMap(\.self)
    }

    /// In a split brain, at least two bricks of a set list the entry.
    private static func isSuspect(_ surveyed: SurveyedVolume) -> Bool {
        guard case .replicate = surveyed.volume.topology.layout else { return false }
        return surveyed.sets.contains { set in
            set.count { $0.vitals?.heal?.count.entries ?? 0 > 0 } > 1
        }
    }

    private static func splitBrain(_ conflicts: [Conflict], _ volume: Volume) -> FeatureFinding? {
        let byFile = Dictionary(conflicts.map { (argument($0.entry), $0) }) { first, _ in first }
        // A directory is listed if one of its files conflicts, so the longest path comes first.
        let files = byFile.keys.sorted { ($1.count, $0) < ($0.count, $1) }
        guard let first = files.first else { return nil }
        let more = files.count - Limits.filesNamed
        let policy = byFile[first]?.source.map { "source-brick \($0.shellWord)" } ?? "latest-mtime"
        return FeatureFinding(
            code: "SPLIT_BRAIN", isError: true, volume: volume.name,
            why: "\(files.count.counted("entry is", "entries are")) in split brain and will not "
                + "heal automatically: \(files.prefix(Limits.filesNamed).joined(separator: ", "))"
                + (more > 0 ? " and \(more) more" : ""),
            next: "choose which copy to keep (see docs/operators/split-brain.md); "
                + "to keep the most recently written copy and overwrite the others, run",
            remedy: .resolveSplitBrain(in: "\(volume.name)", example: "\(policy) \(first)"))
    }

    /// Returns the entry's path for a command line, or its GFID if the path cannot be typed.
    private static func argument(_ entry: HealEntry) -> String {
        let isPrintable = entry.path.unicodeScalars.allSatisfy {
            $0.properties.generalCategory != .control && $0 != "\u{FFFD}"
        }
        return entry.path.hasPrefix("/") && isPrintable
            ? entry.path.shellWord : "gfid:\(entry.gfid)".shellWord
    }

    /// Describes the pending entries, or returns nil if there are none.
    private static func backlog(of surveyed: SurveyedVolume, total: Int) -> String? {
        guard total > 0 else { return nil }
        return surveyed.sets.contains { surveyed.backlog(of: $0) >= BrickHealInfo.countedMax }
            ? "\(total) or more entries are waiting to heal"
            : "\(total.counted("entry is", "entries are")) waiting to heal"
    }

    private static func pending(_ surveyed: SurveyedVolume, waiting: String?) -> FeatureFinding? {
        let volume = surveyed.volume
        let estimate = surveyed.bricks.compactMap { $0.vitals?.heal?.remainingSeconds }.max()
        let left = estimate.map { " (about \((($0 / 60 + 1) * 60).durationText) left)" } ?? ""
        let reasons =
            (waiting.map { [$0 + left] } ?? [])
            + surveyed.bricks.filter(surveyed.isUnfilled).map {
                "new brick \($0.name) has not finished healing"
            }
        guard !reasons.isEmpty else { return nil }
        let isOn = SelfHealDaemon.isOn(volume)
        return FeatureFinding(
            code: "HEALS_PENDING", isError: false, volume: volume.name,
            why: reasons.joined(separator: "; "),
            next: isOn
                ? "wait for the heal to finish before you stop another node; to check progress, run"
                : "the self-heal daemon is off; to turn it on, run",
            remedy: isOn
                ? Remedy(command: "glustercli volume heal \(volume.name) info summary")
                : Remedy.setOption(
                    SelfHealDaemon.option(of: volume), to: "on", of: "\(volume.name)"))
    }

    /// A heal has stalled if all bricks of a set have been online for longer than the daemon's
    /// crawl interval, and none of the set's entries has healed.
    private static func stalled(_ surveyed: SurveyedVolume, waiting: String) -> FeatureFinding? {
        let volume = surveyed.volume
        guard SelfHealDaemon.isOn(volume) else { return nil }
        let interval = volume.options["cluster.heal-timeout"].flatMap { Int32($0) } ?? 600
        let limit = max(Int64(interval) * 3 / 2, Limits.stalledSecondsMin)
        for set in surveyed.sets where set.allSatisfy({ $0.vitals?.onlineSeconds ?? 0 >= limit }) {
            let sources = set.filter { $0.vitals?.heal?.count.entries ?? 0 > 0 }
            let idle = sources.compactMap { $0.vitals?.heal?.idleSeconds }.min() ?? 0
            guard idle >= limit, let node = sources.first?.node else { continue }
            let heal = "glustercli volume heal \(volume.name)"
            return FeatureFinding(
                code: "HEAL_STALLED", isError: true, volume: volume.name,
                why: "\(waiting), and healing has made no progress for "
                    + "\((idle / 60 * 60).durationText)",
                next: "look for errors in /var/log/glusterfs/glustershd-\(volume.name).log on "
                    + "\(node); to restart the self-heal daemons, run",
                command: "\(heal) disable && \(heal) enable")
        }
        return nil
    }
}
