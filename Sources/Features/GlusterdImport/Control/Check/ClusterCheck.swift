import Feature
import FeatureAPI
import FeatureModel
import GD2Error
import GlusterModel
import RESTAPI

/// Reads glusterd's configuration from all nodes and converts it to gd2's model.
struct ClusterCheck: Sendable {
    let core: any VolumeCore
    let nodes: NodeCheck
    let peers: [PeerID: Peer]

    /// A glusterd volume and the findings about its import.
    struct Found: Sendable {
        var info: ImportVolume
        var findings: [FindingInfo] = []
        /// The converted volume, or nil if it cannot be converted.
        var volume: Volume?
        /// The host names of its bricks, keyed by glusterd ID.
        var hosts: [String: String] = [:]
        /// Whether the volume was changed in glusterd or in gd2 after it was imported.
        var isChanged = false
        var hasServerQuorum = false
        /// Whether glusterd's NFS server exports the volume, where that server is installed.
        var isExportedByNFS = false
    }

    /// Limits concurrency, because a cluster can have thousands of volumes.
    private static let volumesAtOnce = 16

    init(_ core: any VolumeCore) async throws(GD2Error) {
        self.core = core
        peers = try await core.peers()
        let answers = await core.query(GlusterdCalls.node, true, on: try await core.allPeers())
        nodes = NodeCheck(
            answers: Dictionary(
                answers.map { (core.peerName($0.key), ($0.key, $0.value)) }
            ) { first, _ in first },
            converted: Set(
                peers.values.filter { $0.isImporting && !$0.isUnderGlusterd }.map(\.id)),
            marked: peers.values.compactMap(\.glusterdID?.description))
        ids = allIDs()
    }

    func peer(_ name: String) -> Peer? { nodes.answers[name].flatMap { peers[$0.peer] } }

    /// Maps glusterd IDs and lowercase host names to gd2 IDs. Includes nodes that have gone down
    /// during the import.
    private(set) var ids: [String: PeerID] = [:]

    private func allIDs() -> [String: PeerID] {
        var ids = nodes.peers
        for peer in peers.values {
            if let id = peer.glusterdID { ids["\(id)"] = peer.id }
            for host in [peer.name] + peer.addresses { ids[host.lowercased()] = peer.id }
        }
        for record in Set(nodes.records.values.flatMap(\.peers)) {
            for host in record.names { ids[host.lowercased()] = ids[record.id] }
        }
        return ids
    }

    /// The names of all glusterd volumes on any node.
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
            for conflict in copies.conflicts {
                check.conflicts.append(try await self.record(of: name, on: conflict))
            }
            check.snapshots = nodes.records.values.compactMap { $0.snapshots[name] }.max() ?? 0
            check.moving = nodes.records.filter { $0.value.volumes[name]?.isRebalancing == true }
                .keys.sorted()
            found.info.id = record.values["volume-id"]
            found.hasServerQuorum = record.values["cluster.server-quorum-type"] == "server"
            found.isExportedByNFS = check.isOff("nfs.disable")
            found.info.bricks = record.bricks.count
            found.info.options = record.options.count
            found.info.state = ConvertedVolume.state(record).rawValue
            found.findings = check.findings
            await convert(record, check, &found)
        } catch {
            found.findings = [
                .volume(
                    .volumeUnreadable, name, error.message, next: "check the volume's info file",
                    "cat /var/lib/glusterd/vols/\(name)/info")
            ]
        }
        found.info.ready = !found.findings.contains { $0.severity == "error" }
        return found
    }

    private func convert(
        _ record: LegacyVolume, _ check: VolumeCheck, _ found: inout Found
    ) async {
        do throws(ImportBlocker) {
            var volume = try ConvertedVolume(check.name, record, peers: ids).volume
            found.info.layout = volume.topology.layoutArguments
            for brick in record.bricks { found.hosts[brick.node] = brick.host }
            let known = VolumeCheck.ofQuota
            let options = volume.options.filter {
                !known.contains($0.key)
            }
            let checked = await core.check(options, on: volume)
            volume.options = volume.options.filter { known.contains($0.key) }
                .merging(checked.accepted) { $1 }
            volume.noteSpellings(options)
            let shared = nodes.records.values.map { $0.options[SharedStorage.optionKey] }
            if "\(volume.name)" == SharedStorage.volumeName, shared.contains("enable") {
                volume.head.metadata[SharedStorage.metadataKey] = "enable"
            }
            if let other = try? await core.volume("\(volume.name)") {
                guard other.id != volume.id else {
                    // Findings about glusterd's files no longer apply to an imported volume.
                    found.info.imported = true
                    found.findings = []
                    found.isChanged = !other.isConfigured(like: volume)
                    return
                }
                found.findings.append(
                    check.finding(
                        .nameTaken, "gd2 already has a different volume with this name",
                        next: "check the existing volume", "glustercli volume show \(volume.name)"))
            }
            found.volume = volume
            found.findings += check.findings(forDropped: checked.refused)
            found.findings += await legacyFindings(volume, check)
        } catch {
            found.findings.append(
                check.finding(
                    .notPossible, error.why, next: "check the volume's configuration",
                    "gluster volume info \(check.name)"))
        }
    }

    /// Runs the conversions that the import would run, without storing anything.
    private func legacyFindings(_ volume: Volume, _ check: VolumeCheck) async -> [FindingInfo] {
        guard check.snapshots > 0 || !check.record.sessions.isEmpty else { return [] }
        do {
            let converted = try await ConvertedLegacy(of: volume, holders: check.copies.kept, self)
            try await converted.handOver(to: volume, core, for: nil)
            let ofSessions = converted.legacy.sessions.compactMap {
                check.finding(forOptionsOf: $0)
            }
            guard !converted.omitted.isEmpty else { return ofSessions }
            return ofSessions + [
                check.finding(
                    .snapshotsLeft,
                    "these snapshots will remain on disk, but gd2 will not manage them: "
                        + converted.omitted.joined(separator: ", "),
                    next:
                        "before the import, copy any files that you need out of these snapshots",
                    "gluster snapshot status volume \(volume.name)", isError: false)
            ]
        } catch {
            return [
                check.finding(
                    .notPossible, error.message,
                    next: "check the volume's snapshots and geo-replication sessions",
                    "gluster volume info \(volume.name)")
            ]
        }
    }

    private func record(
        of name: String, on holders: [String]
    ) async throws(GD2Error) -> LegacyVolume {
        guard let node = holders.first, let peer = nodes.answers[node]?.peer else {
            throw GD2Error(.notFound, "no node has an intact copy of the volume's configuration")
        }
        let answers = await core.query(GlusterdCalls.volume, name, on: [peer])
        guard let answer = answers[peer] else {
            throw GD2Error(.unavailable, "node \(node) did not respond")
        }
        return try answer.get()
    }
}

extension Topology {
    /// The layout in the syntax of `volume create`.
    var layoutArguments: String {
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
