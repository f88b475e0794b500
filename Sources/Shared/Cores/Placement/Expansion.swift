public import GlusterModel

/// A volume with more sets, or more replicas in each set. Existing bricks keep their indices.
public struct Expansion: Hashable, Sendable {
    public var topology: Topology
    public var added: [Brick]
    /// Whether the new bricks must be healed from the other bricks of their sets.
    public var hasMoreCopies = false

    /// Adds `places` as new sets, in order, with brick indices starting at `start`. `force` allows
    /// several bricks of a set on one node.
    public init(
        of old: Topology, from start: Int, by places: [VolumeSpec.RequestedBrick], force: Bool,
        using generator: inout some RandomNumberGenerator
    ) throws(PlacementError) {
        guard !places.isEmpty else { throw .noBricks }
        let size = old.layout.bricksCount
        guard places.count.isMultiple(of: size) else {
            throw .bricksCount(given: places.count, multipleOf: size)
        }
        let known = old.allBricks.map { VolumeSpec.RequestedBrick(peer: $0.peer, path: $0.path) }
        try Placement.checkOverlaps(known + places)
        // As in a new volume, each set leaves a number for the thin arbiter.
        let spare = old.thinArbiter == nil ? 0 : 1
        let hasArbiter = if case .replicate(_, let arbiter) = old.layout { arbiter } else { false }
        added = places.enumerated().map { position, place in
            Brick(
                id: BrickID(using: &generator), peer: place.peer, path: place.path,
                index: start + position / size * (size + spare) + position % size,
                isArbiter: hasArbiter && position % size == size - 1)
        }
        topology = old
        topology.bricks += added
        if !force { try Placement.checkHosts(topology, from: old.subvolumes.count) }
    }

    /// Grows every set to `layout` by adding replicas. As in glusterd, consecutive `places` go to
    /// the same set, in the order of the sets.
    public init(
        of old: Topology, from start: Int, by places: [VolumeSpec.RequestedBrick],
        layout: SubvolumeLayout, force: Bool, using generator: inout some RandomNumberGenerator
    ) throws(PlacementError) {
        guard !places.isEmpty else { throw .noBricks }
        let more = layout.bricksCount - old.layout.bricksCount
        let sets = old.subvolumes.map(Array.init)
        guard places.count == more * sets.count else {
            throw .copiesCount(given: places.count, needed: more * sets.count)
        }
        let known = old.allBricks.map { VolumeSpec.RequestedBrick(peer: $0.peer, path: $0.path) }
        try Placement.checkOverlaps(known + places)
        let hasArbiter = if case .replicate(_, let arbiter) = layout { arbiter } else { false }
        added = places.enumerated().map { position, place in
            Brick(
                id: BrickID(using: &generator), peer: place.peer, path: place.path,
                index: start + position, isArbiter: hasArbiter && position % more == more - 1)
        }
        topology = old
        topology.layout = layout
        topology.bricks = sets.enumerated().flatMap { number, set in
            set + added[number * more..<(number + 1) * more]
        }
        hasMoreCopies = true
        if !force { try Placement.checkHosts(topology, from: 0) }
    }
}
