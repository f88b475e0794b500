public import GlusterModel

/// A volume's topology in this node's view of the store, and the nodes that could have a newer one.
public struct ViewedTopology: Hashable, Sendable {
    public var volume: VolumeID
    public var name: VolumeName
    public var epoch: Epoch
    public var generation: Int
    /// The revision that wrote the volume's head. An older view may not contain the volume.
    public var headRevision: Int64
    /// Other peers that hold bricks of the volume, or its thin arbiter.
    public var others: [PeerID]
    /// This node. Its gd2-brickd may have a newer view than the one that clients are served from,
    /// so it can contradict the topology, but it cannot confirm it.
    public var own: PeerID
    /// Whether the cluster has no other peer.
    public var isAlone: Bool

    /// `peersCount` is the number of nodes in the cluster, including this one (`own`).
    public init(
        _ volume: Volume, epoch: Epoch, headRevision: Int64, own: PeerID, peersCount: Int
    ) {
        self.volume = volume.id
        name = volume.name
        self.epoch = epoch
        generation = volume.head.generation
        self.headRevision = headRevision
        others = Set(volume.topology.allBricks.map(\.peer)).subtracting([own]).sorted()
        self.own = own
        isAlone = peersCount <= 1
    }

    /// The nodes to query: ``others``, then this node.
    public var peersToQuery: [PeerID] { others + [own] }

    /// Whether the topology could have changed without this node's involvement.
    public var canHaveMoved: Bool { !isAlone && !others.isEmpty }

    /// What a node's response means for this topology.
    public enum Finding: Hashable, Sendable {
        case confirmed
        /// The node has a newer topology, or has seen the volume deleted.
        case contradicted
        /// The peer's own view is older than this one.
        case nothing
    }

    public func compared(with known: KnownGeneration) -> Finding {
        guard known.epoch == epoch else { return known.epoch > epoch ? .contradicted : .nothing }
        guard let other = known.generation else {
            return known.revision >= headRevision ? .contradicted : .nothing
        }
        if other == generation { return .confirmed }
        return other > generation ? .contradicted : .nothing
    }
}
