import Feature
import GD2Error
import GlusterModel
import RESTAPI
import StoreMirror

/// The ports that firewalls have to let through.
struct FirewallRoute: Sendable {
    let volumes: VolumeChanges
    let bricks: NodeBricks

    var listed: [ListedRoute] {
        [
            .get("FirewallShow", "/v1/firewall") { _, _ in
                let peers = try volumes.current().peers.values.sorted {
                    ($0.name, $0.id) < ($1.name, $1.id)
                }
                let answers = await bricks.query(
                    FirewallQuestion.ports, true, on: Set(peers.map(\.id)))
                return peers.map { peer in
                    FirewallInfo(node: peer.name, ports: try? answers[peer.id]?.get())
                }
            }
        ]
    }
}
