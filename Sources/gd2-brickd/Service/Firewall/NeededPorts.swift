import Feature
import GD2Error
import GlusterModel
import Networks
import RESTAPI
import StoreAPI
import StoreMirror

/// The ports that must be reachable on this node, and the networks that need them.
struct NeededPorts {
    private static let storePort = 24_008
    /// A node may become a voter at any time (etcd's --listen-peer-urls).
    private static let etcdPort = 2_380
    private static let clientPort = 24_007

    let networks: NetworkMap
    let own: Peer
    let nodeAddresses: [String]

    init?(_ cluster: ClusterState) {
        guard let own = cluster.selfPeer, !cluster.hasUnknownNetworks else { return nil }
        self.own = own
        nodeAddresses = cluster.peers.values.flatMap { $0.interfaces + $0.addresses }
        networks = cluster.networks
    }

    func list(bricks: [BrickPort]) -> [FirewallPort] {
        let servers = networks.back.map { [$0] } ?? networks.networks
        let configured = own.clientAddresses.first.flatMap { address in
            address.lastIndex(of: ":").flatMap { Int(address[$0...].dropFirst()) }
        }
        let fixed = [
            port(configured ?? Self.clientPort, "gd2-pmap and gd2-rest", networks.networks),
            port(own.nodePort ?? Self.storePort, "gd2-store", servers),
            port(Self.etcdPort, "etcd", servers),
        ]
        let processes = Dictionary(grouping: bricks.sorted { $0.path < $1.path }, by: \.port).values
            .map { sharing in
                var first = sharing[0]
                if sharing.count > 1 { first.path += " and \(sharing.count - 1) more" }
                return first
            }
        return fixed + processes.sorted { $0.path < $1.path }.flatMap(ports)
    }

    private func ports(of brick: BrickPort) -> [FirewallPort] {
        let name = "brick \(brick.path)"
        if brick.encryptsAll { return [port(brick.port, name, networks.networks)] }
        let clear = port(
            brick.port, name, brick.tlsPort == nil ? networks.networks : without(.required))
        return [clear] + (brick.tlsPort.map { [port($0, name + ", TLS", without(.off))] } ?? [])
    }

    private func without(_ tls: NetworkTLS) -> [Network] {
        networks.networks.filter { $0.tls != tls }
    }

    private func port(_ port: Int, _ use: String, _ allowed: [Network]) -> FirewallPort {
        FirewallPort(
            port: port, use: use, networks: allowed.map(\.name),
            from: allowed.flatMap { $0.subnets + $0.clients }.map(\.description))
    }

    static func handler(_ supervisor: Supervisor) -> NodeHandler {
        NodeHandler(FirewallCalls.ports) { _, node throws(GD2Error) in
            guard let needed = NeededPorts(await supervisor.cluster) else {
                throw GD2Error(
                    .unavailable,
                    "cannot read the node or network configuration from the store (etcd)")
            }
            return try await needed.list(bricks: supervisor.brickPorts) + ofFeatures(on: node)
        }
    }

    static func ofFeatures(on node: any NodeTools) async throws(GD2Error) -> [FirewallPort] {
        var ports: [FirewallPort] = []
        for part in NodePart.all { ports += try await part.ports?(node) ?? [] }
        return ports
    }

    /// Returns this node's addresses in the named networks, or all its addresses if `names` is
    /// empty.
    func addresses(in names: [String]) -> [IPAddress] {
        own.interfaces.compactMap(IPAddress.init).filter { address in
            names.isEmpty || networks.network(at: address).map { names.contains($0.name) } == true
        }
    }
}

/// A brick's ports, which are assigned before it starts listening.
struct BrickPort: Hashable, Sendable {
    var path: String
    var port: Int
    var tlsPort: Int?
    /// Whether the brick's only port uses TLS.
    var encryptsAll = false
}
