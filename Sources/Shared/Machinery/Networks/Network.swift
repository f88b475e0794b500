public import GlusterModel

/// Whether clients of a network speak TLS with gd2-pmap and with bricks.
public enum NetworkTLS: String, Hashable, Sendable, Codable, CaseIterable {
    /// With bricks they do not.
    case off
    /// Those do that speak it with gd2-pmap.
    case optional
    case required
}

/// One of the networks that servers are in.
public struct Network: Hashable, Sendable, Codable {
    /// What servers talk to each other in.
    public static let back = "back"

    public var name: String
    /// Where servers have addresses in it.
    public var subnets: [Subnet]
    /// Further clients that use it: those behind routers and address translation.
    public var clients: [Subnet]
    public var tls: NetworkTLS
    /// What its clients call a server, with ``node`` for the server's name; nil: its address.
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

    /// Nil: the network uses addresses.
    public func hostName(of peer: Peer) -> String? {
        hostName?.replacing(Self.node, with: peer.name.prefix { $0 != "." })
    }
}

/// Which network an address is in: the one with the smallest subnet around it.
public struct NetworkMap: Hashable, Sendable {
    public private(set) var networks: [Network]

    public init(_ networks: [Network] = []) { self.networks = networks }

    public subscript(name: String) -> Network? { networks.first { $0.name == name } }
    public var back: Network? { self[Network.back] }
    /// Whether bricks have to serve clients that encrypt.
    public var hasTLS: Bool { networks.contains { $0.tls != .off } }

    /// Whether daemons and mounts on the servers speak TLS with bricks.
    public var serversEncrypt: Bool { back?.tls == .required }

    /// Where clients may be that speak in the clear with bricks; nil: anywhere.
    public var rangesInClear: [Subnet]? {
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

    /// The network of a client at `remote` that has connected to `own` address of this node. Nil:
    /// none, so it is given every server's first address.
    public func network(ofClientAt remote: IPAddress, reaching own: IPAddress) -> Network? {
        if remote.isLoopback || remote == own { return back }
        return best(remote) { $0.subnets + $0.clients } ?? network(at: own)
    }

    /// The peer's address in `network`, IPv4 if it has one there.
    public func anyAddress(of peer: Peer, in network: Network) -> IPAddress? {
        address(of: peer, in: network) ?? address(of: peer, in: network, isIPv6: true)
    }

    /// The peer's address in `network`, where it has one of that kind.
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
