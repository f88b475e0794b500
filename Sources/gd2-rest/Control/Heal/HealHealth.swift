import Feature
import GlusterModel
import RESTAPI
import Volgen
import VolumeData

/// What the doctor reports of files that wait to be healed.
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
