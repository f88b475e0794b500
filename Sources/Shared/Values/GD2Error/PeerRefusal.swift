/// Why a node cannot be added or removed. It is the value of the error field `reason`.
public enum PeerRefusal: String, Sendable {
    /// The address belongs to a node of this cluster. The field `peer-id` has its ID.
    case member
    /// The node has volumes or other peers.
    case inUse = "in-use"
    /// One of the two nodes is starting, or is joining or leaving a cluster. A retry may succeed.
    case busy
    case unreachable
    /// The two nodes do not have the same probe token.
    case token
    case bricks
    case snapshots
    /// Server quorum is enforced and not met. Changes to a volume can have this reason too.
    case quorum = "server-quorum"
}

extension GD2Error {
    public init(
        _ code: ErrorCode, _ message: String, because reason: PeerRefusal,
        fields: [String: String] = [:]
    ) {
        self.init(code, message, fields: fields)
        self.fields["reason"] = reason.rawValue
    }

    public var peerRefusal: PeerRefusal? { fields["reason"].flatMap { PeerRefusal(rawValue: $0) } }
}
