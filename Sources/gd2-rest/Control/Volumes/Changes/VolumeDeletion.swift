import Feature
import GlusterModel
import RESTAPI
import StoreAPI
import StoreMirror

/// Deletes a stopped volume, unless a dependent blocks the deletion.
struct VolumeDeletion: Sendable {
    let core: FeatureCore
    private var cluster: ClusterAccess { core.cluster }

    func delete(_ name: String, _ changeRequest: ChangeRequest) async throws {
        let (volume, state, effects) = try await deletable(name)
        try await core.transactions.remove(
            volume, in: state, steps: nil,
            events: StoredEvent.volume(effects.lossEvents, volume.head), changeRequest)
    }

    func plan(_ name: String) async throws -> DryRunInfo {
        let (volume, state, effects) = try await deletable(name)
        try await cluster.refuseLocked(volume.name)
        var changes = [
            PendingChange(
                .delete, "volume/\(volume.name)", "volume \(volume.name) would be deleted",
                from: volume.head.state.rawValue)
        ]
        changes += volume.topology.allBricks.map { brick in
            let place = state.place(of: brick)
            return PendingChange(
                .release, "brick/\(place)",
                "\(place) would no longer be a brick; \(brick.fate)")
        }
        return DryRunInfo(changes: changes).appending(effects)
    }

    private func deletable(_ name: String) async throws -> (Volume, ClusterState, DryRunInfo) {
        let state = try await cluster.fresh()
        let volume = try cluster.volume(name, in: state)
        try state.checkDeletable(volume, named: name)
        let effects = try await core.effects(of: .volume(volume, .delete))
        return (volume, state, effects)
    }
}
