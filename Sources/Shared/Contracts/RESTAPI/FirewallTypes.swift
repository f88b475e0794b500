/// The ports of a node that other hosts must be able to reach.
public struct FirewallInfo: Hashable, Sendable, Codable {
    /// Name of the node.
    public var node: String
    /// The ports. Absent if the node is unreachable.
    public var ports: [FirewallPort]?

    public init(node: String, ports: [FirewallPort]?) {
        self.node = node
        self.ports = ports
    }
}

/// A TCP port and the sources that must be able to reach it.
public struct FirewallPort: Hashable, Sendable, Codable {
    /// TCP port number.
    public var port: Int
    /// What listens on the port, such as `gd2-store` or `brick /bricks/b1`.
    public var use: String
    /// Names of the networks that use the port. Empty means any network.
    public var networks: [String]
    /// Subnets and client ranges of those networks, in CIDR notation. Empty means any address.
    public var from: [String]

    public init(port: Int, use: String, networks: [String] = [], from: [String] = []) {
        self.port = port
        self.use = use
        self.networks = networks
        self.from = from
    }
}
