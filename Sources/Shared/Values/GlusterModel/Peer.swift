/// A node of the cluster: stored at `peers/<id>`.
public struct Peer: Hashable, Sendable, Codable {
    public var schema: Int
    public var id: PeerID
    public var name: String
    /// Host names or addresses, without a port, best first. The first is the one that volfiles
    /// name.
    public var addresses: [String]
    /// `host:port` of the port that GlusterFS clients use (24007 unless configured otherwise).
    public var clientAddresses: [String]
    /// TCP port of its gd2-store for other nodes; nil: 24008.
    public var nodePort: Int?
    public var metadata: [String: String]
    /// The values that were left out when the record was decoded. Not stored.
    public internal(set) var invalidValues: [String] = []

    enum CodingKeys: String, CodingKey {
        case schema, id, name, addresses, clientAddresses, nodePort, metadata
    }

    /// It is there to vote: it has no bricks.
    public var isWitness: Bool {
        get { metadata["_witness"] == "true" }
        set { metadata["_witness"] = newValue ? "true" : nil }
    }

    /// Its bricks are kept stopped.
    public var isInMaintenance: Bool {
        get { metadata[Self.maintenanceKey] == "true" }
        set { metadata[Self.maintenanceKey] = newValue ? "true" : nil }
    }

    public static let maintenanceKey = "_maintenance"

    /// It gets only those roles that no other node can have.
    public var avoidsRoles: Bool {
        get { metadata["_roles"] == "avoid" }
        set { metadata["_roles"] = newValue ? "avoid" : nil }
    }

    /// Its id under glusterd. Bricks that glusterd started report it as their node's, and rebalance
    /// and gsyncd find their work by that, so all processes of GlusterFS keep it.
    public var glusterdID: PeerID? {
        get { metadata["_glusterd-id"].flatMap { PeerID($0) } }
        set { metadata["_glusterd-id"] = newValue?.description }
    }

    /// From the start of an import until it is finished or undone.
    public var isImporting: Bool { glusterdOpVersion != nil }

    public var glusterdOpVersion: Int? {
        get { metadata["_glusterd-op-version"].flatMap { Int($0) } }
        set { metadata["_glusterd-op-version"] = newValue?.description }
    }

    /// During an import: glusterd still manages its bricks. No volume can be changed meanwhile.
    public var isUnderGlusterd: Bool {
        get { metadata["_glusterd"] == "true" }
        set { metadata["_glusterd"] = newValue ? "true" : nil }
    }

    /// The addresses of its interfaces, whatever an operator has set as ``addresses``. Kept where
    /// earlier versions leave it alone.
    public var interfaces: [String] {
        get { metadata[Self.interfacesKey]?.split(separator: " ").map(String.init) ?? [] }
        set {
            metadata[Self.interfacesKey] = newValue.isEmpty ? nil : newValue.joined(separator: " ")
        }
    }

    /// Whether an operator has chosen its ``addresses``.
    public var hasSetAddresses: Bool {
        get { metadata["_addresses"] == "set" }
        set { metadata["_addresses"] = newValue ? "set" : nil }
    }

    /// The host in the names of its bricks. Scripts expect the one that they gave to `gluster`.
    public var shownHost: String? { metadata[Self.shownHostKey] ?? addresses.first }

    public static let shownHostKey = "gluster-host"
    public static let interfacesKey = "_interfaces"
    private static let interfacesMax = 64

    /// An address that is away, as while a cable is out, stays behind the others: clients in its
    /// network know no other, and where there is one it is the one that they use.
    public static func interfaces(now: [String], before: [String]) -> [String] {
        Array((now + before.filter { !now.contains($0) }).prefix(interfacesMax))
    }

    public init(id: PeerID, name: String, addresses: [String], clientAddresses: [String]) {
        schema = 1
        self.id = id
        self.name = name
        self.addresses = addresses
        self.clientAddresses = clientAddresses
        metadata = [:]
    }
}

/// A TCP port of a peer, at one of its addresses.
public struct PeerPort: Hashable, Sendable, Codable, CustomStringConvertible {
    public var host: String
    public var port: Int

    public init(host: String, port: Int) {
        self.host = host
        self.port = port
    }

    public var description: String { host.contains(":") ? "[\(host)]:\(port)" : "\(host):\(port)" }
}
