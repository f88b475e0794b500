/// A network, as `GET /v1/networks` lists it. Not in GD2.
public struct NetworkInfo: Hashable, Sendable, Codable {
    public var name: String
    public var subnets: [String]
    /// Further ranges of clients that use it.
    public var clients: [String]
    /// `off`, `optional` or `required`.
    public var tls: String
    /// What its clients call a server, such as `{node}.example.net`; absent: its address.
    public var hostname: String?
    /// All nodes of the cluster, by name.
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

/// A node, with its address in a network; nil: it has none there.
public struct NetworkPeer: Hashable, Sendable, Codable {
    public var name: String
    public var address: String?

    public init(name: String, address: String?) {
        self.name = name
        self.address = address
    }
}

/// `POST /v1/networks`, and `POST /v1/networks/{network}`, where what is absent stays as it is.
public struct NetworkReq: Hashable, Sendable, Codable {
    public var name: String?
    public var subnets: [String]?
    public var clients: [String]?
    /// `off`, `optional` or `required`.
    public var tls: String?
    /// As in ``NetworkInfo``; empty: addresses.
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
