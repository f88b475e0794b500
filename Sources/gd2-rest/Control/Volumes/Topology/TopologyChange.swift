import GlusterModel
import Membership
import RESTAPI
import StoreAPI
import StoreMirror
import Transaction
import VolumeOptions

/// A change to a volume's bricks that has been validated but not applied.
struct TopologyChange: Sendable {
    var volume: Volume
    /// The volume after the change.
    var changed: Volume
    var operation: TransactionRecord.Operation
    var steps: [Step]
    var fencing: Fencing
    var state: ClusterState
    /// Describes the committed change in the error if the nodes do not apply it in time.
    var outcome: String
    /// The losses that the request has accepted (``Admission``).
    var losses: [String] = []
    /// Repeats the admissions right before the commit.
    var recheck: (@Sendable () async throws -> Void)?
    /// Events for changes other than to the bricks and the options.
    var otherEvents: [StoredEvent] = []

    var events: [StoredEvent] {
        let (old, new) = (volume.head, changed.head)
        let hasGrown =
            volume.topology.bricks.map(\.id) == changed.topology.bricks.map(\.id)
            && changed.topology.capacity ?? 0 > volume.topology.capacity ?? 0
        let name: EventName =
            new.bricksCount > old.bricksCount || hasGrown
            ? .volumeExpanded : new.bricksCount == old.bricksCount ? .brickReplaced : .volumeShrunk
        let bricks = StoredEvent.volume(name, new, ["volume.bricks": "\(new.bricksCount)"])
        return otherEvents + (new.generation == old.generation ? [] : bricks)
            + StoredEvent.options(from: volume.options, to: changed.options, of: old)
    }

    /// A volume that has never started has no root to protect.
    var addsSets: Bool {
        volume.head.state != .created && operation != .attachVolume
            && changed.topology.subvolumes.count > volume.topology.subvolumes.count
    }

    /// The indices of the bricks that join the volume. Attached bricks are excluded because
    /// they already contain their files.
    var newBricks: Set<Int> {
        guard operation != .attachVolume else { return [] }
        let old = Set(volume.topology.bricks.map(\.id))
        return Set(changed.topology.bricks.filter { !old.contains($0.id) }.map(\.index))
    }

    /// The nodes that receive a brick. They must still be in the cluster at commit time.
    var receivers: Set<PeerID> { Set(steps.filter { !$0.isAfterCommit }.map(\.peer)) }
}

/// Dry-run output that all topology changes share.
extension TopologyChange {
    var fences: [PendingChange] {
        fencing.fenced.map { holder in
            PendingChange(
                .fence, "peer/\(holder.name)",
                "\(holder.name) would be fenced: you must keep clients from reaching the node "
                    + "until it has reconnected and received the new brick list")
        }
    }

    var lostData: [PendingChange] { losses.map { .loss(in: "\(volume.name)", $0) } }

    var notes: [String] {
        guard fencing.fenced.count > 1 else { return [] }
        let names = fencing.fenced.map(\.name).joined(separator: ", ")
        return [
            "do not start nodes \(names) until the network between them and the rest of the "
                + "cluster is working; otherwise they could serve the volume "
                + "with an outdated brick list"
        ]
    }
}

extension Volume {
    /// The volume with `topology` as its next generation.
    func next(with topology: Topology) throws -> Volume {
        var head = head
        head.generation += 1
        head.bricksCount = topology.bricks.count
        head.digest = try TopologyDigest.hex(of: topology)
        // The replacement for a brick that is held stopped must run.
        let stopped = topology.bricks.filter { brick in
            head.resetting?.contains(brick.index) == true
                && self.topology.bricks.contains { $0.id == brick.id }
        }
        head.resetting = stopped.isEmpty ? nil : stopped.map(\.index)
        var changed = Volume(
            head: head, topology: topology,
            options: CreateOptions.options(
                options, from: self.topology.layout, to: topology.layout))
        if head.state != .created { changed.setUnhealed(after: self.topology) }
        return changed
    }
}
