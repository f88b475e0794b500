public import RESTAPI

/// A request to replace a node.
public struct PeerReplaceReq: Hashable, Sendable, Codable {
    /// The error field that is set while the cluster has nodes that are too old for this request.
    public static let needsUpgradeField = "needs-upgrade"

    /// Address of the new machine, or the ID, name or address of another node of the cluster.
    public var replacement: String
    /// Pairing code of the new machine, if it has not joined the cluster.
    public var code: String?
    /// Overrides for the checks of brick directories, as when creating a volume.
    public var flags: [String: Bool]?
    /// Rebuild bricks even if files may be lost. A dry run lists the loss.
    public var discardData: Bool?

    public init(replacement: String) { self.replacement = replacement }

    enum CodingKeys: String, CodingKey {
        case replacement, code, flags
        case discardData = "discard-data"
    }
}

/// A node replacement that has started.
public struct PeerReplaceInfo: Hashable, Sendable, Codable {
    /// ID of the job that completes the replacement.
    public var job: String
    /// ID of the node that has the bricks afterwards.
    public var peer: String

    public init(job: String, peer: String) {
        self.job = job
        self.peer = peer
    }
}

extension API {
    public static let peerReplace = APIRoute<String, PeerReplaceReq, PeerReplaceInfo>(
        "PeerReplace", .post, "/v1/peers/{peer}/replace",
        "Replace a peer with a new machine, or with another peer.")
}
