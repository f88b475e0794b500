public import GlusterModel

/// A volume after one of its bricks is replaced. The new brick inherits the index, so that the
/// names of xlators and AFR changelogs do not change.
public struct Replacement: Hashable, Sendable {
    public var topology: Topology
    public var old: Brick
    public var new: Brick
    /// The other bricks of its set, which have the data; for a thin arbiter, all bricks.
    public var others: [Brick]

    /// `place` is the new brick's location. `force` allows two bricks of a set on one node.
    public init(
        of old: Brick, in topology: Topology, by place: VolumeSpec.RequestedBrick, force: Bool,
        using generator: inout some RandomNumberGenerator
    ) throws(ReplacementError) {
        guard topology.allBricks.contains(old) else { throw .noBrick(old.path) }
        guard old.peer != place.peer || old.path != place.path else { throw .samePlace(old.path) }
        for brick in topology.allBricks where brick.peer == place.peer {
            if brick.path.contains(place.path) || place.path.contains(brick.path) {
                throw .overlap(place.path, brick.path)
            }
            if brick.path.dashed == place.path.dashed { throw .sameName(place.path, brick.path) }
        }
        let sets = topology.subvolumes
        others = sets.first { $0.contains(old) }?.filter { $0 != old } ?? topology.bricks
        let arbiter = topology.thinArbiter?.brick.flatMap { $0 == old ? nil : [$0] } ?? []
        if !force, let neighbour = (others + arbiter).first(where: { $0.peer == place.peer }) {
            throw .sameHost(
                set: sets.firstIndex { $0.contains(old) || $0.contains(neighbour) } ?? 0)
        }
        self.old = old
        new = Brick(
            id: BrickID(using: &generator), peer: place.peer, path: place.path, index: old.index,
            isArbiter: old.isArbiter)
        self.topology = topology
        if let position = topology.bricks.firstIndex(of: old) {
            self.topology.bricks[position] = new
        } else {
            self.topology.thinArbiter = .brick(new)
        }
    }

    /// Derives the replacement from an already planned topology. Fails if `next` has no brick with
    /// the index of `old`.
    public init?(of old: Brick, in topology: Topology, becoming next: Topology) {
        guard let new = next.allBricks.first(where: { $0.index == old.index }) else { return nil }
        self.old = old
        self.new = new
        self.topology = next
        others =
            topology.subvolumes.first { $0.contains(old) }?.filter { $0 != old } ?? topology.bricks
    }

    /// Throws if the bricks in ``others`` whose indices are in `online` do not hold all the data,
    /// because the new brick could not be healed.
    public func checkData(online: Set<Int>) throws(ReplacementError) {
        try Self.checkData(others.filter { online.contains($0.index) }, topology.layout)
    }

    /// Throws if the bricks in `found`, all from one set, do not hold all the data.
    public static func checkData(
        _ found: [Brick], _ layout: SubvolumeLayout
    ) throws(ReplacementError) {
        switch layout {
        case .distribute: throw .distribute
        case .replicate:
            guard found.contains(where: { !$0.isArbiter }) else {
                throw .noData(online: found.count, needed: 1, isDisperse: false)
            }
        case .disperse(let bricks, let redundancy):
            guard found.count >= bricks - redundancy else {
                throw .noData(
                    online: found.count, needed: bricks - redundancy, isDisperse: true)
            }
        }
    }
}

/// Why a brick cannot be replaced, and what would be accepted.
public enum ReplacementError: Error, Equatable, CustomStringConvertible {
    case distribute
    case noBrick(BrickPath)
    case samePlace(BrickPath)
    case overlap(BrickPath, BrickPath)
    case sameName(BrickPath, BrickPath)
    case sameHost(set: Int)
    case noData(online: Int, needed: Int, isDisperse: Bool)

    public var description: String {
        switch self {
        case .distribute:
            "a distribute volume has no replicas to rebuild the brick from; use add-brick and "
                + "then remove-brick to migrate the files. Alternatively, move the brick's "
                + "directory yourself, then run glustercli volume move-brick"
        case .noBrick(let path): "\(path) is not a brick of this volume"
        case .samePlace(let path):
            "the old and the new brick are both \(path); specify a different directory for the "
                + "new brick"
        case .overlap(let new, let brick):
            "\(new) overlaps \(brick), a brick of the same volume; use a separate directory"
        case .sameName(let new, let brick):
            "\(new) and brick \(brick) on the same node conflict, because GlusterFS converts "
                + "both paths to the name \(new.dashed) for internal use; choose a different path"
        case .sameHost(let set):
            "replica or disperse set \(set + 1) would have several bricks on the same node, "
                + "so one node failure would take them all offline; "
                + "use another node, or add \"force\" to the command"
        case .noData(let online, let needed, let isDisperse):
            isDisperse
                ? "rebuilding the brick requires \(needed) other bricks in its disperse set, "
                    + "but only \(online) \(online == 1 ? "is" : "are") online; "
                    + "bring more bricks online first (see glustercli volume status)"
                : "no other data brick in the replica set is online to heal from; "
                    + "bring one online first (see glustercli volume status)"
        }
    }
}
