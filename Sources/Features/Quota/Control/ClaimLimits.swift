import BrickFormat
import Feature
import FeatureAPI
import FeatureModel
import GD2Error
import GlusterModel
import Synchronization

/// Keeps the limit on `/` of a claim with the `quota` parameter equal to the volume's size, which
/// `volume grow` changes without the claim's plugin (VolumeClaims+Quota.swift).
final class ClaimLimits: Sendable {
    /// The sizes that were last checked, so that an idle cluster does not read the store.
    private let checked = Mutex<[VolumeID: UInt64]>([:])

    var reconciler: ControlReconciler {
        ControlReconciler(
            "claim-limits", summary: "Updates the quota limits of resized claims.",
            schedule: .every(.seconds(15)), deadline: .seconds(120)
        ) { context in
            let volumes: [Volume] = try await self.resized(on: context.node, context.core)
            return volumes.map { volume in
                ReconcilerRun(volume) { try await self.update(volume, context.core) }
            }
        }
    }

    func resized(on node: PeerID, _ core: any VolumeCore) async throws(GD2Error) -> [Volume] {
        let claims: [Volume] = try await core.startedVolumes().filter { Self.isLimitedClaim($0) }
        let ids = Set(claims.map(\.id))
        checked.withLock { sizes in sizes = sizes.filter { ids.contains($0.key) } }
        let sizes: [VolumeID: UInt64] = checked.withLock { $0 }
        var due: [Volume] = []
        for volume in claims where sizes[volume.id] != volume.topology.capacity {
            let peers = QuotaRoutes.peers(of: volume)
            guard peers.contains(node) else { continue }
            if try await core.workers(1, among: peers).contains(node) { due.append(volume) }
        }
        return due
    }

    func update(_ volume: Volume, _ core: any VolumeCore) async throws(GD2Error) {
        guard let bytes = volume.topology.capacity else { return }
        let limits = try await LimitList(volume, core).records()[BrickDirectories.root]
        if limits?.size?.hard != Int64(clamping: bytes) {
            let call = RouteCall(
                caller: QuotaLimits.feature, parameters: ["volume": "\(volume.id)"])
            try await LimitRoutes.set(QuotaLimitReq(path: "/", size: "\(bytes)"), call, core)
        }
        checked.withLock { $0[volume.id] = bytes }
    }

    /// The mark holds the volume's name at its creation, which a clone never had.
    private static func isLimitedClaim(_ volume: Volume) -> Bool {
        let metadata = volume.head.metadata
        guard let name = metadata["claim.quota"], metadata["claim.state"] == "ready",
            QuotaOption.isOn(volume), !LimitRecovery.isPending(volume)
        else { return false }
        return volume.allNames.contains { "\($0)" == name }
    }
}
