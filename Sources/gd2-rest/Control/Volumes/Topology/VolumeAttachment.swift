import Feature
import FeatureControl
import FeatureModel
import GlusterModel
import StoreAPI
import StoreMirror
import StoreSchema
import Transaction
import VolumeData

/// Updates the store with a volume definition that the nodes have saved.
struct VolumeAttachment: Sendable {
    let changes: TopologyChanges
    private var cluster: ClusterAccess { changes.cluster }

    /// If `changeRequest` is nil, only validates the change.
    func attach(
        _ wanted: Volume, on present: Set<PeerID>, fence: [String]?, _ changeRequest: ChangeRequest?
    ) async throws {
        let state = try await cluster.fresh()
        var volume = wanted
        volume.head.digest = try TopologyDigest.hex(of: volume.topology)
        try state.checkOtherVolumes(volume.topology, but: volume.id)
        try await cluster.refuseLocked(volume.name)
        let volfileName = try JSONValue(encoding: volume.head.volfileName)
        let steps = Step.perNode(
            .attachBricks,
            volume.topology.allBricks.filter {
                present.contains($0.peer) && volume.head.resetting?.contains($0.index) != true
            }, volume, BrickFlags(), volfileName)
        guard let old = state.volumes[volume.id] else {
            for name in volume.allNames { try state.checkFree(name) }
            try state.checkLengths(of: volume.topology.bricks, named: volume.head.volfileName)
            guard let changeRequest else { return }
            // The backup scheduler may not have seen the deletion. A revived schedule would prune.
            if changes.core.isOpen(.featureKeys) {
                try await BackupPlan.removeAll(of: volume.id, changes.core)
            }
            return try await changes.spaces.admitting(volume, as: volume.name, changeRequest) {
                changeRequest in
                try await changes.transactions.create(volume, steps, changeRequest, state)
            }
        }
        let fencing = try await changes.fencing(
            ofOutdated: old, fence, state, or: "cannot change volume \(volume.name)")
        guard let changeRequest else { return }
        let kept = Set(volume.topology.allBricks.map(\.id))
        let left = old.topology.bricks.filter {
            $0.space != nil && !kept.contains($0.id) && state.peers[$0.peer] != nil
        }
        let change = TopologyChange(
            volume: old, changed: volume, operation: .attachVolume,
            steps: steps + Step.perNode(.removeBricks, left, volume), fencing: fencing,
            state: state,
            outcome: "volume \(volume.name) is attached",
            otherEvents: Self.events(from: old.head, to: volume.head))
        _ = try await changes.make(change, changeRequest)
    }

    /// The saved definition can also have another name, state or rebalance than the stored one.
    private static func events(from old: VolumeHead, to new: VolumeHead) -> [StoredEvent] {
        var events = new.name == old.name ? [] : StoredEvent.renamed(new, from: old.name)
        if new.state != old.state, new.state != .created {
            events += StoredEvent.volume(
                new.state == .started ? .volumeStarted : .volumeStopped, new)
        }
        let (rebalance, sessions) = (Feature.rebalance.name, Feature.geoReplication.name)
        let tasks =
            RebalanceEvents.between(old.tasks?[rebalance], new.tasks?[rebalance])
            + SessionEvents.between(old.tasks?[sessions], new.tasks?[sessions])
        return events + StoredEvent.volume(tasks, new)
    }
}
