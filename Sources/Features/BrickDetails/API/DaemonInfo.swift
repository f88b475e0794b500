/// A daemon that serves a volume on one node, or a node whose daemons could not be listed.
public struct DaemonInfo: Hashable, Sendable, Codable {
    /// Peer ID of the node.
    public var peerID: String
    /// Name of the node.
    public var node: String
    /// Type of the daemon, such as `shd`, `bitd`, `scrub` or `rebalance`. Absent on error.
    public var kind: String?
    /// Process ID of the daemon. Absent on error.
    public var pid: Int?
    /// Why the node's daemons could not be listed.
    public var message: String?

    public init(peerID: String, node: String, kind: String?, pid: Int?, message: String? = nil) {
        self.peerID = peerID
        self.node = node
        self.kind = kind
        self.pid = pid
        self.message = message
    }

    enum CodingKeys: String, CodingKey {
        case node, kind, pid, message
        case peerID = "peer-id"
    }
}
