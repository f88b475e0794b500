public import RESTAPI

/// The result of checking glusterd's configuration on all nodes before an import.
public struct ImportCheck: Hashable, Sendable, Codable {
    /// The state of glusterd on each node.
    public var nodes: [ImportNode]
    /// The volumes in glusterd's configuration.
    public var volumes: [ImportVolume]
    /// Problems to fix or to be aware of before the import.
    public var findings: [FindingInfo]

    public init(nodes: [ImportNode], volumes: [ImportVolume], findings: [FindingInfo]) {
        self.nodes = nodes
        self.volumes = volumes
        self.findings = findings
    }
}

/// The state of glusterd on one node of the cluster.
public struct ImportNode: Hashable, Sendable, Codable {
    /// Peer ID of the node in gd2.
    public var peerID: String
    /// Name of the node.
    public var node: String
    /// The node's UUID in glusterd's files. Absent if it has none.
    public var glusterdID: String?
    /// The op-version in glusterd's files. Absent if there is none.
    public var opVersion: Int?
    /// True if glusterd is running on the node.
    public var running: Bool
    /// True if gd2 has replaced glusterd on the node, in an import that is not finished yet.
    public var converted = false
    /// True if an import has begun and glusterd still manages the node.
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

/// A volume in glusterd's configuration.
public struct ImportVolume: Hashable, Sendable, Codable {
    /// Name of the volume.
    public var name: String
    /// ID of the volume. Absent if its configuration cannot be read.
    public var id: String?
    /// Layout as in `volume create`, such as `replica 3`. Absent if gd2 does not support it.
    public var layout: String?
    /// Number of bricks.
    public var bricks: Int
    /// `created`, `started` or `stopped`. Absent if unknown.
    public var state: String?
    /// Number of options that are set.
    public var options: Int
    /// Names of the nodes whose copy of the configuration will be imported.
    public var keep: [String]
    /// True if no error prevents the import.
    public var ready: Bool
    /// True if the volume has already been imported.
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
