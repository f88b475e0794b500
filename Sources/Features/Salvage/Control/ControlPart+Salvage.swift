import Feature
import FeatureAPI
import FeatureModel
import GD2Error
import GlusterModel
import RESTAPI

extension ControlPart {
    static let salvage = ControlPart(
        .salvage, dependents: nil, credentials: nil, routes: [SalvageRun.route],
        checks: [SalvageHealth.check])
}

extension SalvageRun {
    static let route: FeatureRoute = API.volumeRecover.change(
        plan: { request, _, core in try await SalvageRun(request, core).plan },
        answer: { request, call, core in try await SalvageRun(request, core).execute(for: call) })
}

enum SalvageHealth {
    static let check = HealthCheck(
        "volumes on the disks", codes: ["VOLUMES_FOUND"], examine: SalvageHealth.examine)

    @Sendable static func examine(_ core: any VolumeCore) async throws(GD2Error) -> [FeatureFinding]
    {
        guard let subject = try? VolumeName(validating: "disks") else { return [] }
        let peers = try await SalvageRun.storageNodes(core)
        var (names, nodes, hasGap) = (Set<String>(), [String](), false)
        for (peer, answer) in await core.query(SalvageCalls.hints, true, on: peers) {
            switch answer {
            case .success(let hints):
                names.formUnion(hints.volumes.map(\.description))
                if hints != SalvageHints() { nodes.append(core.peerName(peer)) }
            // Older versions return `conflict`.
            case .failure(let error): if error.code != .conflict { hasGap = true }
            }
        }
        guard !nodes.isEmpty else {
            return hasGap ? [.skipped(subject, gap: CheckGap(isClusterWide: true))] : []
        }
        let which = names.isEmpty ? "" : " (\(SalvageRun.list(names.sorted())))"
        var finding = FeatureFinding(
            code: "VOLUMES_FOUND", isError: false, volume: subject,
            why: "the disks of \(SalvageRun.list(nodes.sorted())) have bricks of volumes that "
                + "are not in this cluster\(which)",
            next: "if their cluster is still running, run glustercli peer replace there; if its "
                + "store (etcd) was restored or has no backup, join all nodes, then run",
            command: "glustercli volume recover")
        finding.isClusterWide = true
        return [finding]
    }
}
