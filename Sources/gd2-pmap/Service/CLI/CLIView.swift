import GlusterModel
import Networks
import StoreMirror
import VolumeOptions

/// The cluster as one caller may see it, with the dictionary keys that the CLI reads
/// (cli/src/cli-rpc-ops.c and cli-xml-output.c).
struct CLIView {
    let cluster: ClusterState
    let own: PeerID
    /// The name of the caller's network, or nil if it is not in any.
    var network: String?
    var isServer = false
    var isTrusted = false
    /// Whether the caller may see access lists and `user.*` options, which no client volfile has.
    var showsAccessLists = false

    /// Applies the same network restriction as ``VolfileServer/limit(on:for:)``.
    func shows(_ volume: Volume) -> Bool {
        guard volume.head.snapshot == nil else { return false }
        guard !isTrusted, !cluster.networks.networks.isEmpty else { return true }
        return volume.allowedNetworks?.contains(network ?? "") ?? true
    }

    /// A client in a network gets the host that its volfiles have. Other callers get the host that
    /// `gluster` shows on a node.
    func host(of node: PeerID, for volume: Volume?) -> String {
        guard let peer = cluster.peers[node] else { return "\(node)" }
        let hosts = ServerHosts(cluster, isServer ? nil : network, for: volume)
        return hosts.inNetwork(peer) ?? peer.shownHost ?? peer.name
    }

    func name(of brick: Brick, in volume: Volume) -> String {
        "\(host(of: brick.peer, for: volume)):\(brick.path)"
    }

    func peers(live: Set<PeerID>, includesSelf: Bool) -> [String: String] {
        let others = cluster.peers.keys.filter { $0 != own }.sorted()
        var entries: [[String: String]] = others.map { node in
            let shown = host(of: node, for: nil)
            let known: [String] = cluster.peers[node]?.addresses ?? []
            let aliases = isServer || network == nil ? known.filter { $0 != shown } : []
            var entry = ["uuid": "\(node)", "hostname": shown, "hostname0": shown]
            entry["connected"] = live.contains(node) ? "1" : "0"
            entry["stateId"] = "3"
            entry["state"] = "Peer in Cluster"
            entry["hostname_count"] = "\(aliases.count + 1)"
            for (number, alias) in zip(1..., aliases) { entry["hostname\(number)"] = alias }
            return entry
        }
        if includesSelf {
            entries.append(["uuid": "\(own)", "hostname": "localhost", "connected": "1"])
        }
        var values = ["count": "\(entries.count)"]
        for (number, entry) in zip(1..., entries) { values.add(entry, below: "friend\(number)") }
        return values
    }

    /// Requests do not contain the CLI's version, so `release` is this node's, as with glusterd.
    func info(_ volume: Volume, snapshotsCount: Int, release: GlusterRelease) -> [String: String] {
        let topology = volume.topology
        var numbers = Self.numbers(of: topology)
        // GlusterFS 10 expects the size of a set here, and 11 the number of sets.
        numbers["dist_count"] =
            release == .v10 ? topology.layout.bricksCount : topology.subvolumes.count
        numbers["snap_count"] = snapshotsCount
        switch volume.head.state {
        case .created: numbers["status"] = 0
        case .started: numbers["status"] = 1
        case .stopped: numbers["status"] = 2
        }
        var entry = numbers.mapValues { "\($0)" }
        entry["name"] = "\(volume.name)"
        entry["volume_id"] = "\(volume.id)"
        for (number, brick) in zip(1..., topology.bricks) {
            entry["brick\(number)"] = name(of: brick, in: volume)
            entry["brick\(number).uuid"] = "\(brick.peer)"
            if brick.isArbiter { entry["brick\(number).isArbiter"] = "1" }
        }
        switch topology.thinArbiter {
        case .brick(let brick)?: entry["thin_arbiter_brick"] = name(of: brick, in: volume)
        case .elsewhere(let host, let path)?: entry["thin_arbiter_brick"] = "\(host):\(path)"
        case nil: break
        }
        let shared = cluster.shownClusterOptions.filter { $0.key != ClusterOptions.opVersionKey }
        let options = volume.optionsAsTyped.merging(shared) { $1 }.filter { showsOption($0.key) }
        entry["opt_count"] = "\(options.count)"
        entry.add(options, below: "option")
        var values = ["count": "1"]
        values.add(entry, below: "volume0")
        return values
    }

    /// `type` is a `gf1_cluster_type`.
    static func numbers(of topology: Topology) -> [String: Int] {
        var numbers: [String: Int] = [
            "type": 0, "transport": 0, "replica_count": 1, "arbiter_count": 0, "disperse_count": 0,
            "redundancy_count": 0,
        ]
        let setSize = topology.layout.bricksCount
        numbers["brick_count"] = topology.bricks.count
        numbers["thin_arbiter_count"] = topology.thinArbiter == nil ? 0 : 1
        switch topology.layout {
        case .distribute: break
        case .replicate(_, let arbiter):
            numbers["type"] = 2
            numbers["replica_count"] = setSize
            numbers["arbiter_count"] = arbiter ? 1 : 0
        case .disperse(_, let redundancy):
            numbers["type"] = 4
            numbers["disperse_count"] = setSize
            numbers["redundancy_count"] = redundancy
        }
        return numbers
    }

    /// Options that can hold credentials are never shown.
    private func showsOption(_ key: String) -> Bool {
        if Volume.isCredential(option: key) { return false }
        let parts: [Substring] = key.lowercased().split { !$0.isLetter }
        return showsAccessLists || !(parts.contains { $0 == "auth" } || parts.first == "user")
    }
}

extension [String: String] {
    mutating func add(_ entry: [String: String], below prefix: String) {
        for (key, value) in entry { self["\(prefix).\(key)"] = value }
    }
}
