import Feature
import GlusterModel
import RESTAPI
import StoreMirror

/// Deletes a stopped volume, unless a feature's admission check refuses.
struct VolumeDeletion: Sendable {
    let transactions: VolumeTransactions
    let admissions: Admissions
    private var cluster: ClusterAccess { transactions.cluster }

    func delete(_ name: String, _ changeRequest: ChangeRequest) async throws {
        let (volume, state) = try await deletable(name)
        try await transactions.remove(volume, in: state, steps: nil, changeRequest)
    }

    func plan(_ name: String) async throws -> DryRunInfo {
        let (volume, state) = try await deletable(name)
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
        return DryRunInfo(changes: changes)
    }

    private func deletable(_ name: String) async throws -> (Volume, ClusterState) {
        let state = try await cluster.fresh()
        let volume = try cluster.volume(name, in: state)
        try state.checkDeletable(volume, named: name)
        try await admissions.review(.deletion(volume))
        return (volume, state)
    }
}
