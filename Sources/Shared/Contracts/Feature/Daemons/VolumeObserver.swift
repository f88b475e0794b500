public import GlusterModel

/// Follows the changes of all volumes, on every node.
public protocol VolumeObserver: Sendable {
    /// Called before gd2-brickd starts or stops processes for `update`, and cancelled after a few
    /// seconds.
    func see(_ update: VolumeUpdate, on node: any NodeTools) async
    /// Runs for as long as gd2-brickd does.
    func run(on node: any NodeTools) async
}

/// The difference between two views of the store. Changes in quick succession may be merged.
public struct VolumeUpdate: Sendable {
    public typealias Search = @Sendable (_ where: (Volume) -> Bool) -> Bool

    /// The volumes that may have changed. Nil for gd2-brickd's first view, where ``new`` has all
    /// volumes.
    public var old: [VolumeID: Volume]?
    public var new: [VolumeID: Volume]
    public var peers: [PeerID: Peer]
    /// Whether the new view has a matching volume, changed or not.
    public var hasVolume: Search
    /// Whether glusterd manages this node in one of the views.
    public var isUnderGlusterd = false
    /// `cluster.op-version` if it is set, or else the highest one that this node supports.
    public var opVersion: Int?

    public var touched: Set<VolumeID> { Set(new.keys).union((old ?? [:]).keys) }

    public init(
        old: [VolumeID: Volume]?, new: [VolumeID: Volume], peers: [PeerID: Peer],
        hasVolume: @escaping Search
    ) {
        self.old = old
        self.new = new
        self.peers = peers
        self.hasVolume = hasVolume
    }
}
