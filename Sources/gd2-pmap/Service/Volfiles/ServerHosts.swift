import GlusterModel
import Networks
import StoreAPI
import StoreMirror

/// Chooses the node addresses for a volfile, from the network of the requesting client.
struct ServerHosts {
    private let networks: NetworkMap
    private let network: Network?
    private let isIPv6: Bool

    /// `network` is the name of the client's network, or nil if it is not in any.
    init(_ cluster: ClusterState, _ network: String?, for volume: Volume?) {
        networks = cluster.networks
        self.network = network.flatMap { cluster.networks[$0] }
        isIPv6 = volume?.usesIPv6 ?? false
    }

    /// A node without an address in the network may still be reachable at its first address.
    func host(of peer: Peer) -> String? {
        inNetwork(peer) ?? peer.addresses.first
    }

    /// The `HOST:PORT` of the node's volfile server.
    func volfileServer(of peer: Peer) -> String? {
        guard let first = peer.clientAddresses.first else { return nil }
        guard let host = inNetwork(peer), let colon = first.lastIndex(of: ":") else {
            return first
        }
        return host + first[colon...]
    }

    /// The other nodes that serve the volume's client volfile. Nodes with its bricks come first.
    func otherServers(of volume: Volume, _ cluster: ClusterState) -> [String] {
        let withBricks = Set(volume.topology.bricks.map(\.peer))
        let others = cluster.peers.values.filter { $0.id != cluster.identity?.peer }
            .sorted { $0.id < $1.id }
        let ordered =
            others.filter { withBricks.contains($0.id) }
            + others.filter { !withBricks.contains($0.id) }
        return Array(ordered.lazy.compactMap(volfileServer).prefix(Limits.serversNamed))
    }

    static func addresses(of peers: [PeerID: Peer]) -> Set<[UInt8]> {
        Set(
            peers.values.flatMap { $0.interfaces + $0.addresses }.compactMap {
                IPAddress($0)?.bytes
            })
    }

    /// The node's host name or address in the client's network, if it has one.
    func inNetwork(_ peer: Peer) -> String? {
        guard let network else { return nil }
        return network.hostName(of: peer)
            ?? networks.address(of: peer, in: network, isIPv6: isIPv6)?.description
    }
}
