import GD2Error
public import GlusterModel

/// A node's record of a volume that the store no longer fully describes
/// (docs/internals/bricks.md).
public struct FormerVolume: Hashable, Sendable, Codable {
    /// The volume's last definition on this node.
    public struct Definition: Hashable, Sendable, Codable {
        public var head: VolumeHead
        public var topology: Topology
        public var options: [String: String]
        /// The node's ID when the definition was saved. It changes if the node's store is wiped.
        public var peer: PeerID
        /// The epoch and revision in which the volume last changed.
        public var epoch: Epoch
        public var revision: Int64

        public init(_ volume: Volume, on peer: PeerID, epoch: Epoch = Epoch(0), revision: Int64 = 0)
        {
            (head, topology, options) = (volume.head, volume.topology, volume.options)
            (self.epoch, self.revision) = (epoch, revision)
            self.peer = peer
        }

        public var volume: Volume { Volume(head: head, topology: topology, options: options) }
    }

    /// A brick that gd2 created and that no longer belongs to its volume.
    public struct TrashedBrick: Hashable, Sendable, Codable {
        public var brick: Brick
        /// When the brick was moved to the trash, in seconds since 1970.
        public var since: Int64
        /// True once its deletion has begun.
        public var isPurging = false
        /// The retention that last applied to the brick. It outlasts a restore of the store.
        public var keepSeconds: Int?

        public init(_ brick: Brick, since: Int64) { (self.brick, self.since) = (brick, since) }
    }

    public var id: VolumeID
    public var name: VolumeName
    /// Nil if only some bricks were removed. Always nil in the response to
    /// ``FormerVolumeCalls/list``.
    public var definition: Definition?
    /// This node's bricks in the volume's newest topology. Set only if the store was rolled back
    /// and no longer has the volume or that topology.
    public var unowned: [Brick]?
    public var trash: [TrashedBrick] = []
    /// The volfile names that unfinished restores may have put in the pending-heal xattrs.
    public var healNames: Set<VolumeName>?

    public init(id: VolumeID, name: VolumeName) { (self.id, self.name) = (id, name) }
}

public enum FormerVolumeCalls {
    /// All of a node's records, without definitions. The argument is unused.
    public static let list = NodeQuery<Bool, [FormerVolume]>("former.list")
    public static let record = NodeQuery<VolumeID, FormerVolume?>("former.record")
    /// Marks a volume that is missing from the store as deleted.
    public static let abandon = NodeAction<VolumeID, Bool>("former.abandon")
    /// Finds the node's bricks of a deleted volume, given another node's record of that volume.
    public static let adopt = NodeAction<FormerVolume, Bool>("former.adopt")
    /// Records the retention of bricks in the trash, in seconds.
    public static let retain = NodeAction<[BrickID: Int], Bool>("former.retain")
    /// Deletes these bricks if they are in the trash.
    public static let purge = NodeAction<[BrickID], Bool>("former.purge")
    /// Takes bricks that no longer exist out of the trash. It deletes no files.
    public static let forget = NodeAction<[BrickID], Bool>("former.forget")
}

/// The responses to ``FormerVolumeCalls/list``.
public struct FormerSurvey: Sendable {
    public var records: [(peer: PeerID, volume: FormerVolume)] = []
    public var failures: [PeerID: String] = [:]

    public init(of peers: Set<PeerID>, _ core: any VolumeCore) async {
        let answers = await core.query(FormerVolumeCalls.list, true, on: peers)
        for (peer, answer) in answers.sorted(by: { $0.key < $1.key }) {
            switch answer {
            case .success(let volumes): records += volumes.map { (peer, $0) }
            // Older versions keep no such records and return `conflict`.
            case .failure(let error): if error.code != .conflict { failures[peer] = error.message }
            }
        }
    }
}
