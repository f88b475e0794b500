import GlusterModel
import Membership
import RESTAPI
import StoreAPI
import StoreMirror
import Transaction
import VolumeOptions

/// A change of a volume's bricks, validated but not yet made.
struct TopologyChange: Sendable {
    var volume: Volume
    /// As it is afterwards.
    var changed: Volume
    var operation: TransactionRecord.Operation
    var steps: [Step]
    var fencing: Fencing
    var state: ClusterState
    /// What is true once it is made, for when it is not followed in time.
    var outcome: String
    /// The losses that the request has accepted (``Admission``).
    var losses: [String] = []
    /// Repeats the admissions right before the commit.
    var recheck: (@Sendable () async throws -> Void)?
    /// The events of what changes besides the bricks and the options.
    var otherEvents: [StoredEvent] = []

    var events: [StoredEvent] {
        let (old, new) = (volume.head, changed.head)
        let name: EventName =
            new.bricksCount == old.bricksCount
            ? .brickReplaced : new.bricksCount > old.bricksCount ? .volumeExpanded : .volumeShrunk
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

    /// Those that get a brick. They must still be peers when it is made.
    var receivers: Set<PeerID> { Set(steps.filter { !$0.isAfterCommit }.map(\.peer)) }
}

/// What a dry run says of every such change.
extension TopologyChange {
    var fences: [PendingChange] {
        fencing.fenced.map { holder in
            PendingChange(
                .fence, "peer/\(holder.name)",
                "\(holder.name) would be fenced until it has seen the change")
        }
    }

    var lostData: [PendingChange] { losses.map { .loss(in: "\(volume.name)", $0) } }

    var notes: [String] {
        guard fencing.fenced.count > 1 else { return [] }
        let names = fencing.fenced.map(\.name).joined(separator: ", ")
        return [
            "\(names) would accept the old topology from each other: start them only where they "
                + "reach the other nodes"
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
        // One in the place of a brick that is kept stopped has to run.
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
