import Feature
import GD2Error
import GlusterModel

/// Reports new machines whose job has failed, was cancelled or never started. Nothing else would
/// reveal a missing brick of a stopped volume.
enum ReplacementHealth {
    static let check = HealthCheck(
        "node replacements", codes: ["REPLACEMENT_UNFINISHED"], examine: ReplacementHealth.examine)

    @Sendable static func examine(_ core: any VolumeCore) async throws(GD2Error) -> [FeatureFinding]
    {
        let peers: [Peer] = try await core.peers().values.filter { $0.replacedName != nil }
        guard !peers.isEmpty, let subject = try? VolumeName(validating: "nodes") else { return [] }
        let orders = try await ReplacementOrder.table.current(core)
        var findings: [FeatureFinding] = []
        for peer in peers.sorted(by: { $0.name < $1.name }) {
            if let order = orders["\(peer.id)"], order.job != nil, order.end == nil { continue }
            var finding = FeatureFinding(
                code: "REPLACEMENT_UNFINISHED", isError: false, volume: subject,
                why: "the replacement of node \(peer.name) has stopped, so bricks may be missing",
                next: "to continue the replacement, or to see what blocks it, run",
                command: "glustercli peer replace \(peer.name) \(peer.name)")
            finding.isClusterWide = true
            findings.append(finding)
        }
        return findings
    }
}
