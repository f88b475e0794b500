import Feature
import GD2Error
import GlusterModel
import MetricText
import SelfHealAPI
import Volgen

/// What the doctor and metrics report of files that wait to be healed.
enum HealHealth {
    static func examine(_ core: any VolumeCore) async -> [FeatureFinding] {
        guard let volumes = try? await core.volumes() else { return [] }
        let healed = volumes.filter { $0.head.state == .started && $0.topology.layout.isHealed }
        return await core.findings(of: healed) { await finding(of: $0, core) }
    }

    static func measure(_ volume: Volume, _ node: any NodeTools) async -> [MetricSample] {
        guard volume.topology.layout.isHealed else { return [] }
        let counts = await HealQuestion.pendingEntries(of: volume, node.peer)
        return volume.bricks(of: node.peer).compactMap { brick in
            guard let count = counts[brick.index], count >= 0 else { return nil }
            return MetricSample("gd2_heal_pending_entries", count, ["brick": "\(brick.path)"])
        }
    }

    /// What only a brick that leaves has would be lost.
    static func check(_ removal: BrickRemoval, _ core: any VolumeCore) async throws(GD2Error) {
        guard removal.keepsSets else { return }
        let volume = removal.volume
        let infos = await HealRoutes.info(of: volume, core)
        let leaving = zip(volume.topology.bricks, infos).filter { removal.bricks.contains($0.0) }
            .map(\.1)
        if !removal.isForced,
            let info = leaving.first(where: { $0.pendingEntries == BrickHealInfo.unknown })
        {
            throw GD2Error(
                .conflict,
                "nobody can tell whether \(info.name) has changes that other bricks of volume "
                    + "\(volume.name) lack (\(info.status)): check its node and disk, or use "
                    + "force to give them up")
        }
        guard let info = leaving.first(where: { $0.pendingEntries > 0 }) else {
            return try await WrittenFiles.check(removal, core)
        }
        throw GD2Error(
            .conflict,
            "\(info.name) has changes that other bricks of volume \(volume.name) lack (entries: "
                + "\(info.entriesText)): wait until they are healed (glustercli "
                + "volume heal \(volume.name) info summary)"
        )
    }

    private static func finding(
        of volume: Volume, _ core: any VolumeCore
    ) async -> FeatureFinding? {
        let bricks = await HealRoutes.info(of: volume, core).filter { $0.pendingEntries > 0 }
        guard !bricks.isEmpty else { return nil }
        let places = bricks.map { "\($0.entriesText) by \($0.name)" }.joined(separator: ", ")
        let isOn = SelfHealDaemon.isOn(volume)
        return FeatureFinding(
            code: "HEALS_PENDING", isError: false, volume: volume.name,
            why: "some bricks lack changes of files and directories, as noted: \(places)",
            next: isOn
                ? "before you stop another node, wait until nothing is left to heal"
                : "switch the self-heal daemon on, which heals them",
            command: isOn
                ? "glustercli volume heal \(volume.name) info summary"
                : "glustercli volume set \(volume.name) \(SelfHealDaemon.option(of: volume)) on")
    }
}
