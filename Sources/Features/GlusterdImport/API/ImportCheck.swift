public import RESTAPI

/// What glusterd's files on all nodes hold: `GET /v1/import/check`. Not in GD2.
public struct ImportCheck: Hashable, Sendable, Codable {
    public var nodes: [ImportNode]
    public var volumes: [ImportVolume]
    /// What to know or to do before the import.
    public var findings: [FindingInfo]

    public init(nodes: [ImportNode], volumes: [ImportVolume], findings: [FindingInfo]) {
        self.nodes = nodes
        self.volumes = volumes
        self.findings = findings
    }
}

/// A node of gd2, with what is there of glusterd.
public struct ImportNode: Hashable, Sendable, Codable {
    public var peerID: String
    public var node: String
    /// Its id in glusterd's files; absent where it has none.
    public var glusterdID: String?
    public var opVersion: Int?
    /// Whether glusterd runs there.
    public var running: Bool
    /// Whether gd2 has taken glusterd's place there, in an import that is not finished.
    public var converted = false
    /// Whether an import has begun, and it is still this node's turn.
    public var waiting = false

    public init(peerID: String, node: String) {
        self.peerID = peerID
        self.node = node
        running = false
    }

    enum CodingKeys: String, CodingKey {
        case node, running, converted, waiting
        case peerID = "peer-id"
        case glusterdID = "glusterd-id"
        case opVersion = "op-version"
    }
}

/// A volume of glusterd.
public struct ImportVolume: Hashable, Sendable, Codable {
    public var name: String
    public var id: String?
    /// In the words of `volume create`: `replica 3`; absent where gd2 has no such layout.
    public var layout: String?
    public var bricks: Int
    /// `created`, `started` or `stopped`.
    public var state: String?
    /// Options that somebody has set.
    public var options: Int
    /// The nodes whose copies of the configuration are the one to keep.
    public var keep: [String]
    /// Whether nothing stands against its import.
    public var ready: Bool
    /// Whether gd2 has it already.
    public var imported: Bool

    public init(name: String) {
        self.name = name
        bricks = 0
        options = 0
        keep = []
        ready = false
        imported = false
    }
}
