import Feature
import Formats
import GlusterModel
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

    private static func finding(
        of volume: Volume, _ core: any VolumeCore
    ) async -> FeatureFinding? {
        let bricks = await HealRoutes.info(of: volume, core)
        let waiting = bricks.filter { $0.pendingEntries > 0 }.map {
            "\($0.entriesText) on \($0.name)"
        }
        var reasons =
            (waiting.isEmpty
                ? [] : ["entries are waiting to heal (\(waiting.joined(separator: ", ")))"])
            + bricks.filter { $0.isUnfilled == true }.map {
                "new brick \($0.name) is not healed yet"
            }
        // An unreachable node has its own finding.
        reasons += bricks.filter { $0.status == HealRoutes.unreadable }.map {
            "cannot read the heal index of \($0.name)"
        }
        guard !reasons.isEmpty else { return nil }
        let isOn = SelfHealDaemon.isOn(volume)
        return FeatureFinding(
            code: "HEALS_PENDING", isError: false, volume: volume.name,
            why: reasons.joined(separator: "; "),
            next: isOn
                ? "before you stop another node, wait until nothing is left to heal"
                : "switch the self-heal daemon on, which heals them",
            command: isOn
                ? "glustercli volume heal \(volume.name) info summary"
                : "glustercli volume set \(volume.name) \(SelfHealDaemon.option(of: volume)) on")
    }
}
