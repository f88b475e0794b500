import Formats
import GlusterModel

extension GraphBuilder {
    /// The graph of a mount (or of gfapi): protocol clients at the bottom, io-stats on top.
    mutating func addClient(isTrusted: Bool) throws(VolgenError) {
        let connection = Connection(hasCredentials: isTrusted, sendsGroups: true)
        addDistribute(over: try addSubvolumes(over: connection, sharesReadAhead: true))
        addClientFeatures()
        addPerformance()
        addClientTop(connection)
    }

    /// Adds DHT, even over a single child.
    mutating func addDistribute(over children: [String], named dht: String? = nil) {
        let type =
            isOn("cluster.nufa")
            ? "cluster/nufa" : isOn("cluster.switch") ? "cluster/switch" : "cluster/distribute"
        var xlator = Xlator(dht ?? "\(name)-dht", type, subvolumes: children)
        let leaving = zip(children, volume.topology.subvolumes).filter { _, bricks in
            bricks.contains { context.decommissioned.contains($0.index) }
        }
        if !leaving.isEmpty {
            xlator["decommissioned-bricks"] = leaving.map(\.0).joined(separator: ",")
        }
        // With lookup-optimize, a client misses unmigrated files and creates duplicates, because
        // the first node to finish its share marks a directory as balanced (dht-rebalance.c,
        // `gf_defrag_settle_hash`; dht-common.c, `dht_should_lookup_everywhere`).
        if volume.head.tasks?["rebalance"] != nil { xlator["lookup-optimize"] = "off" }
        applyMap(to: &xlator)
        add(xlator)
    }

    /// Reading a hole creates its shards (shard.c, `shard_post_lookup_shards_readv_handler`). Such
    /// a snapshot is therefore read-only in the client, as with glusterd, and not on the bricks.
    var isShardedSnapshot: Bool { volume.head.snapshot != nil && isOn("features.shard") }

    /// Adds the xlators between DHT (or the connection to gfproxyd) and the caches.
    mutating func addClientFeatures() {
        if isOn("features.cloudsync") { stack("features/cloudsync") }
        if isOn("features.shard") { stack("features/shard") }
        if isOn("features.ctime") { stack("features/utime") }
        if context.snapshot != nil || isShardedSnapshot {
            stack("features/read-only") { xlator, _ in xlator["read-only"] = "on" }
        }
        addCompression(mode: "client")
    }

    /// Compression must be on for both bricks and clients, or for neither.
    mutating func addCompression(mode: String) {
        guard isOn("network.compression") else { return }
        stack("features/cdc") { xlator, _ in xlator["mode"] = mode }
    }

    /// Adds the enabled performance xlators that `isWanted` accepts.
    mutating func addPerformance(where isWanted: (String) -> Bool = { _ in true }) {
        let parallel = isOn("performance.parallel-readdir")
        let layers: [(key: String, type: String)] = [
            ("performance.write-behind", "write-behind"), ("performance.read-ahead", "read-ahead"),
            ("performance.readdir-ahead", "readdir-ahead"), ("performance.io-cache", "io-cache"),
            ("performance.open-behind", "open-behind"), ("performance.quick-read", "quick-read"),
            ("performance.nl-cache", "nl-cache"), ("performance.stat-prefetch", "md-cache"),
            ("performance.client-io-threads", "io-threads"),
        ]
        for layer in layers where isOn(layer.key) && isWanted(layer.type) {
            if layer.type == "readdir-ahead", parallel { continue }
            stack("performance/\(layer.type)")
        }
    }

    /// Adds the snapshot view, debug xlators and io-stats, which is named `top` or after the
    /// volume.
    mutating func addClientTop(_ connection: Connection, named top: String? = nil) {
        addSnapshotView(connection)
        addDebug(at: "client")
        stack(named: top ?? name, "debug/io-stats") { $1.applyLogging("client", to: &$0) }
    }

    /// Shows the volume's snapshots, which snapd serves, in a directory of their own; a snapshot
    /// has none, though it has the volume's options.
    private mutating func addSnapshotView(_ connection: Connection) {
        guard isOn("features.uss"), context.snapshot == nil, let below = xlators.last?.name
        else { return }
        let snapd = protocolClient(
            "\(name)-snapd-client", to: nil, "snapd-\(name)", connection)
        add(snapd)
        var view = Xlator(
            "\(name)-snapview-client", "features/snapview-client",
            subvolumes: [below, snapd.name])
        applyMap(to: &view)
        add(view)
    }
}
