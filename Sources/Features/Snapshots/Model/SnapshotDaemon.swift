import Feature
import Formats
import GlusterModel
import Volgen

/// snapd, which exposes the active snapshots to clients under `.snaps`. A client uses the snapd on
/// the node that it mounted from.
struct SnapshotDaemon: ManagedDaemon {
    let kind = "snapd"
    let title = "snapshot daemon"
    let logName = "snapd"
    let scope = DaemonScope.volume
    var variant = ""

    func isWanted(by volume: Volume, on peer: PeerID) -> Bool {
        volume.options["features.uss"] == "on"
    }

    /// A server enables TLS only when it starts.
    func parts(of volume: Volume, on peer: PeerID) -> [any ManagedDaemon] {
        [SnapshotDaemon(variant: volume.encryptsAll ? "tls" : "")]
    }

    func servedName(of volume: Volume) -> String? { "snapd-\(volume.head.volfileName)" }

    /// As glusterd starts it (glusterd-snapd-svc.c).
    func arguments(on peer: PeerID) -> [String] { ["--no-mem-accounting"] }

    func volfile(_ graphs: [GraphBuilder], on peer: PeerID) throws(VolgenError) -> Volfile {
        guard var graph = graphs.first else { throw .noDaemon(kind: kind) }
        graph.addSnapd()
        return Volfile(xlators: graph.xlators)
    }
}
