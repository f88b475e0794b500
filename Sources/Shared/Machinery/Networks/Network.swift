public import GlusterModel

/// Whether the clients in a network use TLS with gd2-pmap and with bricks.
public enum NetworkTLS: String, Hashable, Sendable, Codable, CaseIterable {
    /// Clients do not use TLS with bricks.
    case off
    /// Clients use TLS with bricks if they use it with gd2-pmap.
    case optional
    case required
}

/// A network that nodes are connected to.
public struct Network: Hashable, Sendable, Codable {
    /// The name of the network for traffic between nodes.
    public static let back = "back"

    public var name: String
    /// The subnets that contain the nodes' addresses.
    public var subnets: [Subnet]
    /// Additional client subnets, such as those behind routers or NAT.
    public var clients: [Subnet]
    public var tls: NetworkTLS
    /// The host name template for clients, where ``node`` stands for the node's name. If nil,
    /// clients use the node's address.
    public var hostName: String?

    public static let node = "{node}"

    public init(
        name: String, subnets: [Subnet], clients: [Subnet] = [], tls: NetworkTLS = .off
    ) {
        self.name = name
        self.subnets = subnets
        self.clients = clients
        self.tls = tls
    }

    public init(from decoder: any Decoder) throws {
        let fields = try decoder.container(keyedBy: CodingKeys.self)
        name = try fields.decode(String.self, forKey: .name)
        subnets = try fields.decode([Subnet].self, forKey: .subnets)
        clients = try fields.decode([Subnet].self, forKey: .clients)
        tls = try fields.decodeIfPresent(NetworkTLS.self, forKey: .tls) ?? .off
        hostName = try fields.decodeIfPresent(String.self, forKey: .hostName)
    }

    /// Returns nil if the network uses addresses instead of host names.
    public func hostName(of peer: Peer) -> String? {
        hostName?.replacing(Self.node, with: peer.name.prefix { $0 != "." })
    }
}

/// Maps an address to its network by longest prefix match.
public struct NetworkMap: Hashable, Sendable {
    public private(set) var networks: [Network]

    public init(_ networks: [Network] = []) { self.networks = networks }

    public subscript(name: String) -> Network? { networks.first { $0.name == name } }
    public var back: Network? { self[Network.back] }
    /// Whether bricks must accept TLS clients.
    public var hasTLS: Bool { networks.contains { $0.tls != .off } }

    /// Whether daemons and mounts on the nodes use TLS with bricks.
    public var serversEncrypt: Bool { back?.tls == .required }

    /// The subnets from which clients can connect to bricks without TLS, or nil if unrestricted.
    public var plaintextSubnets: [Subnet]? {
        guard networks.contains(where: { $0.tls == .required }) else { return nil }
        return networks.filter { $0.tls != .required }.flatMap { $0.subnets + $0.clients }
    }

    public func network(at address: IPAddress) -> Network? { best(address, among: \.subnets) }

    private func best(
        _ address: IPAddress, among ranges: (Network) -> [Subnet]
    ) -> Network? {
        var found: (network: Network, length: Int)?
        for network in networks {
            for range in ranges(network) where range.contains(address) {
                if range.length > found?.length ?? -1 { found = (network, range.length) }
            }
        }
        return found?.network
    }

    /// Returns the network of a client at `remote` that connected to this node's address `own`. If
    /// the result is nil, the client receives the first address of each node.
    public func network(ofClientAt remote: IPAddress, reaching own: IPAddress) -> Network? {
        if remote.isLoopback || remote == own { return back }
        return best(remote) { $0.subnets + $0.clients } ?? network(at: own)
    }

    /// Returns the node's address in `network`, preferring IPv4.
    public func anyAddress(of peer: Peer, in network: Network) -> IPAddress? {
        address(of: peer, in: network) ?? address(of: peer, in: network, isIPv6: true)
    }

    /// Returns the node's address of the given family in `network`, if it has one.
    public func address(
        of peer: Peer, in network: Network, isIPv6: Bool = false
    ) -> IPAddress? {
        let known =
            peer.hasSetAddresses
            ? peer.addresses + peer.interfaces : peer.interfaces + peer.addresses
        return known.lazy.compactMap(IPAddress.init).first {
            $0.isIPv4 != isIPv6 && self.network(at: $0) == network
        }
    }
}
