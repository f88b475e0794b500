package import Feature
import Formats
import GlusterModel
import Volgen

extension Feature {
    /// Replicates and distributes files on behalf of `glusterfs --thin-client` mounts.
    package static let gfproxy = Feature(name: "gfproxy", daemons: [GfproxyDaemon()])
}

/// gfproxyd. A thin client uses the gfproxyd on the node that it mounted from.
struct GfproxyDaemon: ManagedDaemon {
    /// The options that add or remove xlators. A process with a server cannot switch graphs, so
    /// gfproxyd restarts (GlusterFS glusterd-gfproxyd-svc.c, `glusterd_gfproxydsvc_reconfigure`).
    private static let graphKeys = [
        "cluster.nufa", "debug.delay-gen", "debug.error-gen", "debug.trace", "features.cloudsync",
        "features.ctime", "features.shard", "features.uss", "performance.client-io-threads",
        "performance.io-cache", "performance.nl-cache", "performance.open-behind",
        "performance.parallel-readdir", "performance.quick-read", "performance.read-ahead",
        "performance.readdir-ahead", "performance.stat-prefetch",
    ]

    let kind = "gfproxyd"
    let title = "gfproxy daemon"
    let logName = "gfproxyd"
    let scope = DaemonScope.volume
    /// gfproxyd writes to the bricks, like a client.
    let needsConfirmedTopology = true
    var variant = ""

    func isWanted(by volume: Volume, on peer: PeerID) -> Bool {
        volume.options["config.gfproxyd"] == "on" && volume.head.snapshot == nil
    }

    func parts(of volume: Volume, on peer: PeerID) -> [any ManagedDaemon] {
        var values: [String] = Self.graphKeys.map { volume.options[$0] ?? "" }
        // A server enables TLS only when it starts.
        if volume.encryptsAll { values.append("tls") }
        return [GfproxyDaemon(variant: values.joined(separator: ","))]
    }

    func servedName(of volume: Volume) -> String? { "gfproxyd-\(volume.head.volfileName)" }

    func volfile(_ graphs: [GraphBuilder], on peer: PeerID) throws(VolgenError) -> Volfile {
        guard var graph = graphs.first else { throw .noDaemon(kind: kind) }
        try graph.addRestrictedGfproxyServer()
        return Volfile(xlators: graph.xlators)
    }
}
