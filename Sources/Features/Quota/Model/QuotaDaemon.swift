import Feature
import Formats
import GlusterModel
import Volgen

/// Tells the bricks of this node what a directory uses on all bricks of its volume. GlusterFS has
/// one for each node: its socket has a fixed name (quotad-aggregator.c).
struct QuotaDaemon: ManagedDaemon {
    let kind = "quotad"
    let title = "quota daemon"
    let logName = "quotad"
    let scope = DaemonScope.node

    func isWanted(by volume: Volume, on peer: PeerID) -> Bool { QuotaOption.isOn(volume) }

    func volfile(_ graphs: [GraphBuilder], on peer: PeerID) throws(VolgenError) -> Volfile {
        try GraphBuilder.quotad(graphs)
    }
}
