import Feature
import FeatureAPI
import FeatureModel
import GD2Error
import GlusterModel
import RESTAPI

/// Moves nodes from glusterd to gd2 and back, while bricks and clients keep running. Each step can
/// be repeated. A node's state is in its peer record:
///
///     no mark --begin--> under glusterd --start--> converted --finish--> no mark
///             <--back--  (the last one) <--back--
struct TakeOver: Sendable {
    let cluster: ClusterCheck
    let volumes: [ClusterCheck.Found]
    /// All nodes in the import, sorted by name.
    let nodes: [Peer]
    /// The nodes that the request applies to.
    let chosen: [Peer]

    var core: any VolumeCore { cluster.core }
    var pool: GlusterdPool { GlusterdPool(core: core) }
    var isMixed: Bool { nodes.contains(where: \.isUnderGlusterd) }
    /// The other nodes where glusterd runs.
    var remaining: [Peer] {
        nodes.filter { !chosen.contains($0) && cluster.nodes.records[$0.name]?.isRunning == true }
    }

    init(_ request: ImportNodeReq, _ core: any VolumeCore) async throws(GD2Error) {
        let cluster = try await ClusterCheck(core)
        let records = cluster.nodes.records
        self.cluster = cluster
        nodes = cluster.peers.values.filter { $0.isImporting || records[$0.name] != nil }
            .sorted { $0.name < $1.name }
        var named: Peer?
        if let name = request.node { named = try await core.peer(name) }
        chosen = nodes.filter { named == nil || $0.id == named?.id }
        guard !chosen.isEmpty else {
            for (name, answer) in cluster.nodes.answers where named == nil || name == named?.name {
                _ = try answer.records.get()
            }
            throw GD2Error(
                .notFound,
                "nothing to import: no glusterd configuration was found on "
                    + "\(named?.name ?? "any node")"
            )
        }
        volumes = await cluster.volumes(cluster.names)
    }

    /// Freezes gd2's configuration, so that the volumes can be imported while glusterd is running.
    func begin() async throws(GD2Error) {
        try await checkStart()
        let new = nodes.filter { !$0.isImporting }
        let records = cluster.nodes.records
        try await pool.order(.stay, new)
        for node in new {
            guard let record = records[node.name], let id = record.id else { continue }
            let host = volumes.lazy.compactMap { $0.hosts[id] }.first
            try await core.mark(node) { peer in
                (peer.glusterdID, peer.glusterdOpVersion) = (PeerID(id), record.opVersion)
                peer.isUnderGlusterd = true
                if let host { peer.metadata[Peer.shownHostKey] = host }
            }
        }
    }

    func start() async throws(GD2Error) {
        try await checkStart()
        guard nodes.allSatisfy({ $0.isImporting }),
            !isMixed || volumes.allSatisfy(\.info.imported)
        else {
            throw GD2Error(
                .conflict, "not all volumes have been imported yet; run glustercli import start")
        }
        try await pool.end(chosen)
        for node in chosen { try await core.mark(node) { $0.isUnderGlusterd = false } }
        try await pool.order(.replace, chosen)
        try await pool.wait(until: remaining, see: chosen, steadily: true)
    }

    func back(for call: RouteCall) async throws(GD2Error) {
        try await checkBack()
        for node in chosen where node.isImporting {
            try await core.mark(node) { $0.isUnderGlusterd = true }
        }
        try await pool.restore(chosen)
        try await pool.wait(until: chosen + remaining, see: chosen + remaining)
        let converted = try await core.peers().values.filter {
            $0.isImporting && !$0.isUnderGlusterd
        }
        guard converted.isEmpty else {
            let records = cluster.nodes.records
            return try await pool.wait(
                until: chosen, see: converted.filter { records[$0.name] != nil })
        }
        for volume in try await core.volumes() where volume.head.credentials != nil {
            try await core.release(volume, then: [], for: call)
        }
        try await unmark()
    }

    func finish() async throws(GD2Error) {
        try checkFinish()
        try await pool.order(.archive, nodes)
        try await unmark()
    }

    private func unmark() async throws(GD2Error) {
        for peer in try await core.peers().values {
            try await core.mark(peer) {
                ($0.glusterdOpVersion, $0.isUnderGlusterd) = (nil, false)
            }
        }
    }
}
