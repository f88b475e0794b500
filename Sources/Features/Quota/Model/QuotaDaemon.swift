import Feature
import Formats
import GlusterModel
import Volgen

/// Reports a directory's volume-wide usage to this node's bricks. GlusterFS runs one per node,
/// because its socket has a fixed name (quotad-aggregator.c).
struct QuotaDaemon: ManagedDaemon {
    let kind = "quotad"
    let title = "quota daemon"
    let logName = "quotad"
    let scope = DaemonScope.node
    /// Restarts a quotad that gd2 0.2.0 has started, because it cannot switch to today's graph.
    let variant = "spanning"

    func isWanted(by volume: Volume, on peer: PeerID) -> Bool { QuotaOption.isOn(volume) }

    func volfile(_ graphs: [GraphBuilder], on peer: PeerID) throws(VolgenError) -> Volfile {
        try GraphBuilder.quotad(graphs)
    }
}
