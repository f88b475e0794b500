public import GlusterModel

/// A volume with fewer sets, or fewer replicas in each set. The remaining bricks keep their
/// positions and indices.
public struct Reduction: Hashable, Sendable {
    public var topology: Topology
    public var removed: [Brick]
    /// True if replicas are removed rather than whole sets, so that the files stay in their sets.
    public var hasFewerCopies: Bool

    /// `size` is the new number of bricks per set. Nil or the current size removes whole sets.
    public init(
        of old: Topology, without removed: [Brick], size: Int? = nil
    ) throws(ReductionError) {
        guard !removed.isEmpty else { throw .noBricks }
        var names: Set<Brick> = []
        for brick in removed where !names.insert(brick).inserted { throw .twice(brick.path) }
        let present = old.layout.bricksCount
        let size = size ?? present
        topology = old
        topology.bricks.removeAll { names.contains($0) }
        guard !topology.bricks.isEmpty else { throw .allBricks }
        self.removed = removed
        hasFewerCopies = size != present
        let losses = old.subvolumes.map { set in set.count { names.contains($0) } }
        guard hasFewerCopies else {
            if let set = losses.firstIndex(where: { $0 != 0 && $0 != present }) {
                throw .partOfSet(
                    set, losses[set], of: present, isReplicated: old.layout.isReplicated)
            }
            return
        }
        guard old.layout.isReplicated else { throw .noCopies }
        guard old.thinArbiter == nil else { throw .thinArbiter }
        guard size > 0, size < present else { throw .copies(size, present: present) }
        if let set = losses.firstIndex(where: { $0 != present - size }) {
            throw .unequal(set, losses[set], needed: present - size)
        }
        // Keeping the arbiter would leave only one replica with data.
        guard !topology.bricks.contains(where: \.isArbiter) else { throw .arbiterStays }
        topology.layout = size == 1 ? .distribute : .replicate(copies: size, arbiter: false)
    }
}

extension SubvolumeLayout {
    fileprivate var isReplicated: Bool { if case .replicate = self { true } else { false } }
}

/// Why bricks cannot be removed, and what would be accepted.
public enum ReductionError: Error, Equatable, CustomStringConvertible {
    case noBricks
    case twice(BrickPath)
    case allBricks
    case partOfSet(Int, Int, of: Int, isReplicated: Bool)
    case noCopies
    case thinArbiter
    case copies(Int, present: Int)
    case unequal(Int, Int, needed: Int)
    case arbiterStays

    public var description: String {
        switch self {
        case .noBricks: "specify the bricks to remove"
        case .twice(let path): "\(path) is listed more than once"
        case .allBricks:
            "the volume would have no bricks left; to delete the whole volume, stop it and "
                + "run glustercli volume delete"
        case .partOfSet(let set, let lost, let size, let isReplicated):
            "you listed only \(lost) of the \(size) bricks in "
                + "\(isReplicated ? "replica" : "disperse") set \(set + 1); "
                + "list all \(size) bricks to remove the whole set"
                + (isReplicated ? ", or specify a lower replica count" : "")
        case .noCopies: "a replica count can be specified only for a replicated volume"
        case .thinArbiter: "the replica count of a volume with a thin arbiter cannot be reduced"
        case .copies(let size, let present):
            "the new replica count (\(size)) must be lower than the current one (\(present)) and "
                + "at least 1"
        case .unequal(let set, let lost, let needed):
            "you listed \(lost) \(lost == 1 ? "brick" : "bricks") from replica set \(set + 1), "
                + "but the new replica count requires removing \(needed) from each set"
        case .arbiterStays:
            "cannot keep the arbiters when reducing the replica count: they hold no file data; "
                + "add each replica set's arbiter to the list of bricks to remove"
        }
    }
}
