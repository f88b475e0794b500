import Feature
import GD2Error
import GlusterModel
import GlusterdImportAPI
import RESTAPI

/// What glusterd has on all nodes, and how gd2 would have it.
struct ClusterCheck: Sendable {
    let core: any VolumeCore
    let nodes: NodeCheck
    let peers: [PeerID: Peer]

    /// A volume, with what stands against its import.
    struct Found: Sendable {
        var info: ImportVolume
        var findings: [FindingInfo] = []
        /// As gd2 would have it; nil: it cannot.
        var volume: Volume?
        /// The names of its bricks' hosts, by glusterd's ids.
        var hosts: [String: String] = [:]
        /// Whether it is imported, and one side has changed it since.
        var isChanged = false
        var hasServerQuorum = false
    }

    /// There may be thousands.
    private static let volumesAtOnce = 16

    init(_ core: any VolumeCore) async throws(GD2Error) {
        self.core = core
        peers = try await core.peers()
        let answers = await core.ask(NodeRecords.ask, true, of: try await core.allPeers())
        nodes = NodeCheck(
            answers: Dictionary(
                answers.map { (core.peerName($0.key), ($0.key, $0.value)) }
            ) { first, _ in first },
            converted: Set(
                peers.values.filter { $0.isImporting && !$0.isUnderGlusterd }.map(\.id)),
            marked: peers.values.compactMap(\.glusterdID?.description))
    }

    func peer(_ name: String) -> Peer? { nodes.answers[name].flatMap { peers[$0.peer] } }

    /// gd2's ids by glusterd's, also of nodes that have gone down during the import.
    var ids: [String: PeerID] {
        peers.values.reduce(into: nodes.peers) { ids, peer in
            if let id = peer.glusterdID { ids["\(id)"] = peer.id }
        }
    }

    /// Of all volumes that glusterd has somewhere.
    var names: [String] { Set(nodes.records.values.flatMap(\.volumes.keys)).sorted() }

    func volumes(_ names: [String]) async -> [Found] {
        var all: [Found] = []
        for start in stride(from: 0, to: names.count, by: Self.volumesAtOnce) {
            let some = names[start..<min(start + Self.volumesAtOnce, names.count)]
            all += await withTaskGroup(of: Found.self) { group in
                for name in some { group.addTask { await volume(name) } }
                return await group.reduce(into: []) { $0.append($1) }
            }.sorted { $0.info.name < $1.info.name }
        }
        return all
    }

    private func volume(_ name: String) async -> Found {
        let copies = VolumeCopies(nodes.records.mapValues { $0.volumes[name] })
        var found = Found(info: ImportVolume(name: name))
        found.info.keep = copies.kept
        do throws(GD2Error) {
            let record = try await record(of: name, on: copies.kept)
            var check = VolumeCheck(name: name, copies: copies, record: record)
            for rival in copies.rivals {
                check.rivals.append(try await self.record(of: name, on: rival))
            }
            check.snapshots = nodes.records.values.compactMap { $0.snapshots[name] }.max() ?? 0
            check.moving = nodes.records.filter { $0.value.volumes[name]?.isRebalancing == true }
                .keys.sorted()
            found.info.id = record.values["volume-id"]
            found.hasServerQuorum = record.values["cluster.server-quorum-type"] == "server"
            found.info.bricks = record.bricks.count
            found.info.options = record.options.count
            found.info.state = ConvertedVolume.state(record).rawValue
            found.findings = check.findings
            await convert(record, check, &found)
        } catch {
            found.findings = [
                .volume(
                    .volumeUnreadable, name, error.message, next: "look at the file",
                    "cat /var/lib/glusterd/vols/\(name)/info")
            ]
        }
        found.info.ready = !found.findings.contains { $0.severity == "error" }
        return found
    }

    private func convert(
        _ record: VolumeRecord, _ check: VolumeCheck, _ found: inout Found
    ) async {
        do throws(Obstacle) {
            var volume = try ConvertedVolume(check.name, record, peers: ids).volume
            found.info.layout = volume.topology.words
            for brick in record.bricks { found.hosts[brick.node] = brick.host }
            let known = VolumeCheck.ofQuota
            let options = volume.options.filter {
                !known.contains($0.key)
            }
            let checked = await core.check(options, on: volume)
            volume.options = volume.options.filter { known.contains($0.key) }
                .merging(checked.accepted) { $1 }
            volume.noteSpellings(options)
            if let other = try? await core.volume("\(volume.name)") {
                guard other.id != volume.id else {
                    // What glusterd's files say of it means nothing any more.
                    found.info.imported = true
                    found.findings = []
                    found.isChanged = !other.isConfigured(like: volume)
                    return
                }
                found.findings.append(
                    check.finding(
                        .nameTaken, "gd2 has another volume of that name",
                        next: "look at it", "glustercli volume info \(volume.name)"))
            }
            found.volume = volume
            guard !checked.refused.isEmpty else { return }
            let reasons = checked.refused.sorted { $0.key < $1.key }.map(\.value)
            found.findings.append(
                check.finding(
                    .optionsLeft,
                    "not all of its options come along: " + reasons.joined(separator: "; "),
                    next: "see whether it does without them", "gluster volume info \(volume.name)",
                    isError: false))
        } catch {
            found.findings.append(
                check.finding(
                    .notPossible, error.why, next: "look at it",
                    "gluster volume info \(check.name)"))
        }
    }

    private func record(
        of name: String, on holders: [String]
    ) async throws(GD2Error) -> VolumeRecord {
        guard let node = holders.first, let peer = nodes.answers[node]?.peer else {
            throw GD2Error(.notFound, "no node has a whole copy of its configuration")
        }
        let answers = await core.ask(VolumeRecord.ask, name, of: [peer])
        guard let answer = answers[peer] else {
            throw GD2Error(.unavailable, "node \(node) did not answer")
        }
        return try answer.get()
    }
}

extension Topology {
    /// As `volume create` takes them.
    var words: String {
        switch layout {
        case .distribute: "distribute"
        case .replicate(let copies, let hasArbiter):
            "replica \(copies)" + (hasArbiter ? " arbiter 1" : "")
                + (thinArbiter == nil ? "" : " thin-arbiter 1")
        case .disperse(let bricks, let redundancy): "disperse \(bricks) redundancy \(redundancy)"
        }
    }
}

extension Volume {
    fileprivate func isConfigured(like other: Volume) -> Bool {
        let places = [self, other].map {
            $0.topology.bricks.map { "\($0.index) \($0.peer) \($0.path)" }
        }
        return head.state == other.head.state && options == other.options
            && topology.layout == other.topology.layout && places[0] == places[1]
    }
}
