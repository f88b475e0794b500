import Feature
import Formats
import GlusterModel
import RESTAPI
import Volgen
import VolumeData

/// Reports pending heals to doctor.
enum HealHealth {
    static func examine(_ core: any VolumeCore) async -> [FeatureFinding] {
        guard let volumes = try? await core.volumes() else { return [] }
        let healed = volumes.filter { $0.head.state == .started && $0.topology.layout.isHealed }
        return await core.findings(of: healed) { await finding(of: $0, core) }
    }

    private static func finding(
        of volume: Volume, _ core: any VolumeCore
    ) async -> FeatureFinding? {
        let bricks = await HealRoutes.info(of: volume, core)
        var reasons =
            (backlog(of: volume, bricks).map { [$0] } ?? [])
            + bricks.filter { $0.isUnfilled == true }.map {
                "new brick \($0.shownName) has not finished healing"
            }
        // An unreachable node has its own finding.
        reasons += bricks.filter { $0.status == HealRoutes.unreadable }.map {
            "cannot read the heal index of \($0.shownName)"
        }
        guard !reasons.isEmpty else { return nil }
        let isOn = SelfHealDaemon.isOn(volume)
        return FeatureFinding(
            code: "HEALS_PENDING", isError: false, volume: volume.name,
            why: reasons.joined(separator: "; "),
            next: isOn
                ? "wait for the heal to finish before you stop another node; to check progress, run"
                : "the self-heal daemon is off; to turn it on, run",
            command: isOn
                ? "glustercli volume heal \(volume.name) info summary"
                : "glustercli volume set \(volume.name) \(SelfHealDaemon.option(of: volume)) on")
    }

    /// Describes the pending entries, or returns nil if there are none. The bricks of a set usually
    /// list the same entries, so only the highest count in each set is added.
    private static func backlog(of volume: Volume, _ bricks: [BrickHealInfo]) -> String? {
        let counts = volume.topology.subvolumes.map { set in
            zip(volume.topology.bricks, bricks).filter { set.contains($0.0) }
                .reduce(0) { max($0, $1.1.pendingEntries) }
        }
        let total = counts.reduce(0, +)
        guard total > 0 else { return nil }
        return counts.contains { $0 >= BrickHealInfo.countedMax }
            ? "\(total) or more entries are waiting to heal"
            : "\(total.counted("entry is", "entries are")) waiting to heal"
    }
}
