import GlusterModel
import Networks
import StoreMirror

/// What a volfile calls the nodes: by their addresses in the network of who asks for it.
struct ServerHosts {
    private let networks: NetworkMap
    private let network: Network?
    private let isIPv6: Bool

    /// `network`: its name; nil where the asker is in none.
    init(_ cluster: ClusterState, _ network: String?, for volume: Volume) {
        networks = cluster.networks
        self.network = network.flatMap { cluster.networks[$0] }
        isIPv6 = volume.usesIPv6
    }

    /// A peer without an address in the network may still be reached by its first one.
    func host(of peer: Peer) -> String? {
        inNetwork(peer) ?? peer.addresses.first
    }

    /// `HOST:PORT` of its volfile server.
    func volfileServer(of peer: Peer) -> String? {
        guard let first = peer.clientAddresses.first else { return nil }
        guard let host = inNetwork(peer), let colon = first.lastIndex(of: ":") else {
            return first
        }
        return host + first[colon...]
    }

    static func addresses(of peers: [PeerID: Peer]) -> Set<[UInt8]> {
        Set(
            peers.values.flatMap { $0.interfaces + $0.addresses }.compactMap {
                IPAddress($0)?.bytes
            })
    }

    private func inNetwork(_ peer: Peer) -> String? {
        guard let network else { return nil }
        return network.hostName(of: peer)
            ?? networks.address(of: peer, in: network, isIPv6: isIPv6)?.description
    }
}
