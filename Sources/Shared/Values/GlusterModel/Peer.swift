/// A node of the cluster: stored at `peers/<id>`.
public struct Peer: Hashable, Sendable, Codable {
    public var schema: Int
    public var id: PeerID
    public var name: String
    /// Host names or addresses without a port, in order of preference. Volfiles use the first.
    public var addresses: [String]
    /// `host:port` of the port that GlusterFS clients use (24007 unless configured otherwise). An
    /// IPv6 address has no brackets, because gd2-pmap sends this text to GlusterFS clients.
    public var clientAddresses: [String]
    /// The TCP port on which its gd2-store serves other nodes. Defaults to 24008.
    public var nodePort: Int?
    public var metadata: [String: String]
    /// The values that were left out when the record was decoded. Not stored.
    public internal(set) var invalidValues: [String] = []

    enum CodingKeys: String, CodingKey {
        case schema, id, name, addresses, clientAddresses, nodePort, metadata
    }

    /// ``clientAddresses`` for users and URLs, with brackets around IPv6 addresses.
    public var shownClientAddresses: [String] {
        clientAddresses.map { PeerPort($0)?.description ?? $0 }
    }

    /// Whether the node only votes and has no bricks.
    public var isWitness: Bool {
        get { metadata["_witness"] == "true" }
        set { metadata["_witness"] = newValue ? "true" : nil }
    }

    /// Whether the node's bricks are kept stopped.
    public var isInMaintenance: Bool {
        get { metadata[Self.maintenanceKey] == "true" }
        set { metadata[Self.maintenanceKey] = newValue ? "true" : nil }
    }

    public static let maintenanceKey = "_maintenance"

    /// Increases each time that another machine takes over the node's ID. 0 for the first machine.
    public var installation: Int64 {
        get { metadata["_installation"].flatMap { Int64($0) } ?? 0 }
        set { metadata["_installation"] = newValue == 0 ? nil : "\(newValue)" }
    }

    /// The previous machine's name, until `peer replace` has finished.
    public var replacedName: String? {
        get { metadata["_replaces"] }
        set { metadata["_replaces"] = newValue }
    }

    /// A node's place in the restore of a cluster that has lost every system disk.
    public enum Restoration: String, Sendable { case first, later }

    /// Nil once the node has returned from such a restore.
    public var restoration: Restoration? {
        get { metadata["_restored"].flatMap { Restoration(rawValue: $0) } }
        set { metadata["_restored"] = newValue?.rawValue }
    }

    /// Whether the node is assigned only the roles that no other node can take.
    public var avoidsRoles: Bool {
        get { metadata["_roles"] == "avoid" }
        set { metadata["_roles"] = newValue ? "avoid" : nil }
    }

    /// The node's ID under glusterd. Bricks that glusterd started report it as their node ID, and
    /// rebalance and gsyncd use it to assign work, so all GlusterFS processes keep using it.
    public var glusterdID: PeerID? {
        get { metadata["_glusterd-id"].flatMap { PeerID($0) } }
        set { metadata["_glusterd-id"] = newValue?.description }
    }

    /// True from the start of an import until it is finished or rolled back.
    public var isImporting: Bool { glusterdOpVersion != nil }

    public var glusterdOpVersion: Int? {
        get { metadata["_glusterd-op-version"].flatMap { Int($0) } }
        set { metadata["_glusterd-op-version"] = newValue?.description }
    }

    /// True during an import while glusterd still manages the node's bricks. No volume can be
    /// changed during that time.
    public var isUnderGlusterd: Bool {
        get { metadata["_glusterd"] == "true" }
        set { metadata["_glusterd"] = newValue ? "true" : nil }
    }

    /// The addresses of the node's interfaces, independent of ``addresses``. They are stored in the
    /// metadata, which earlier versions preserve.
    public var interfaces: [String] {
        get { metadata[Self.interfacesKey]?.split(separator: " ").map(String.init) ?? [] }
        set {
            metadata[Self.interfacesKey] = newValue.isEmpty ? nil : newValue.joined(separator: " ")
        }
    }

    /// Whether an operator has set ``addresses`` explicitly.
    public var hasSetAddresses: Bool {
        get { metadata["_addresses"] == "set" }
        set { metadata["_addresses"] = newValue ? "set" : nil }
    }

    /// The host shown in the node's brick names. Scripts expect the host that they passed to
    /// `gluster`.
    public var shownHost: String? { metadata[Self.shownHostKey] ?? addresses.first }

    /// Returns the names under which the node with `metadata` has been probed.
    public static func probedHosts(in metadata: [String: String]) -> [String] {
        metadata.keys.filter { $0.hasPrefix(probedHostPrefix) }
            .map { String($0.dropFirst(probedHostPrefix.count)) }.sorted()
    }

    /// Returns the metadata of a node that is first probed as `host`.
    public static func metadata(probedAs host: String) -> [String: String] {
        [shownHostKey: host, probedHostPrefix + host: "probed"]
    }

    public static let shownHostKey = "gluster-host"
    /// Each name has its own key, so that concurrent probes do not overwrite each other.
    private static let probedHostPrefix = "gluster-host."
    public static let interfacesKey = "_interfaces"
    private static let interfacesMax = 64

    /// Keeps addresses that have disappeared, for example while a cable is unplugged, at the end of
    /// the list. Clients in that network use such an address only if the node has no other address
    /// there.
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

/// An address and TCP port of a node.
public struct PeerPort: Hashable, Sendable, Codable, CustomStringConvertible {
    public var host: String
    public var port: Int

    public init(host: String, port: Int) {
        self.host = host
        self.port = port
    }

    public var description: String { host.contains(":") ? "[\(host)]:\(port)" : "\(host):\(port)" }
}
