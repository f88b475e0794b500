import Feature
import GlusterModel
import RESTAPI
import StoreMirror

/// Lists the ports that must be open in firewalls.
struct FirewallRoute: Sendable {
    let cluster: ClusterAccess
    let bricks: NodeBricks

    var listed: [RouteHandler] {
        [
            .read(API.firewallShow) { _ in
                let peers = try cluster.current().peers.values.sorted {
                    ($0.name, $0.id) < ($1.name, $1.id)
                }
                let answers = await bricks.query(
                    FirewallCalls.ports, true, on: Set(peers.map(\.id)))
                return peers.map { peer in
                    FirewallInfo(node: peer.name, ports: try? answers[peer.id]?.get())
                }
            }
        ]
    }
}
