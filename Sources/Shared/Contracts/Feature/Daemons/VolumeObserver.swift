public import GlusterModel

/// Follows the changes of all volumes, on every node.
public protocol VolumeObserver: Sendable {
    /// Called before gd2-brickd starts or stops processes for `update`, and cancelled after a few
    /// seconds.
    func see(_ update: VolumeUpdate, on node: any NodeTools) async
    /// Runs for as long as gd2-brickd does.
    func run(on node: any NodeTools) async
}

/// Two views of the store. Changes that follow each other quickly may come as one.
public struct VolumeUpdate: Sendable {
    /// Nil: this is gd2-brickd's first view.
    public var old: [VolumeID: Volume]?
    public var new: [VolumeID: Volume]
    /// No other volumes differ.
    public var touched: Set<VolumeID>
    public var peers: [PeerID: Peer]
    /// Whether glusterd manages this node in one of the views.
    public var isUnderGlusterd = false

    /// Without `touched`, all may differ.
    public init(
        old: [VolumeID: Volume]?, new: [VolumeID: Volume], touched: Set<VolumeID>?,
        peers: [PeerID: Peer]
    ) {
        self.old = old
        self.new = new
        self.touched = touched ?? Set(new.keys).union((old ?? [:]).keys)
        self.peers = peers
    }
}
