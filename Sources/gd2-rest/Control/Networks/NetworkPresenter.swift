import GlusterModel
import Networks
import RESTAPI
import StoreMirror

/// Converts networks to their API form, with each node's address.
struct NetworkPresenter {
    let networks: NetworkMap
    let peers: [Peer]

    init(_ cluster: ClusterState, networks: NetworkMap? = nil) {
        self.networks = networks ?? cluster.networks
        peers = cluster.peers.values.sorted { ($0.name, $0.id) < ($1.name, $1.id) }
    }

    func info(_ network: Network) -> NetworkInfo {
        var info = NetworkInfo(
            name: network.name, subnets: network.subnets.map(\.description),
            clients: network.clients.map(\.description), tls: network.tls.rawValue,
            peers: peers.map {
                NetworkPeer(
                    name: $0.name, address: networks.anyAddress(of: $0, in: network)?.description)
            })
        info.hostname = network.hostName
        return info
    }

    /// Returns warnings about nodes that the network's clients may be unable to reach.
    func notes(on network: Network) -> [String] {
        info(network).peers.filter { $0.address == nil && network.hostName == nil }.map { peer in
            "\(peer.name) has no address in network \(network.name); clients in that network "
                + "will use the node's first address, which they may be unable to reach"
        }
    }
}
