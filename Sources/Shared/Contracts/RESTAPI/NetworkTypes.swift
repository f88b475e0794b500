/// A named network over which clients or nodes reach the bricks.
public struct NetworkInfo: Hashable, Sendable, Codable {
    /// Name of the network. The network `back` carries the traffic between nodes.
    public var name: String
    /// Subnets of the network, in CIDR notation.
    public var subnets: [String]
    /// Additional address ranges whose clients use this network, in CIDR notation.
    public var clients: [String]
    /// Whether clients use TLS: `off`, `optional` or `required`.
    public var tls: String
    /// Host name pattern, such as `{node}.example.net`. If absent, clients use addresses.
    public var hostname: String?
    /// All peers, sorted by name, with their addresses in this network.
    public var peers: [NetworkPeer]

    public init(
        name: String, subnets: [String], clients: [String], tls: String, peers: [NetworkPeer]
    ) {
        self.name = name
        self.subnets = subnets
        self.clients = clients
        self.tls = tls
        self.peers = peers
    }
}

/// A peer and its address in a network.
public struct NetworkPeer: Hashable, Sendable, Codable {
    /// Name of the peer.
    public var name: String
    /// The peer's address in the network. Absent if it has none.
    public var address: String?

    public init(name: String, address: String?) {
        self.name = name
        self.address = address
    }
}

/// A request to create or change a network. In a change, absent fields keep their values.
public struct NetworkReq: Hashable, Sendable, Codable {
    /// 1 to 32 letters, digits, `-` and `_`. Required for a new network, and cannot be changed.
    public var name: String?
    /// Subnets in CIDR notation. A network needs at least one.
    public var subnets: [String]?
    /// Additional address ranges whose clients use this network, in CIDR notation.
    public var clients: [String]?
    /// Whether clients use TLS: `off`, `optional` or `required`.
    public var tls: String?
    /// Host name pattern, such as `{node}.example.net`. If empty, clients use addresses.
    public var hostname: String?

    public init(
        name: String? = nil, subnets: [String]? = nil, clients: [String]? = nil, tls: String? = nil,
        hostname: String? = nil
    ) {
        self.hostname = hostname
        self.name = name
        self.subnets = subnets
        self.clients = clients
        self.tls = tls
    }
}
