import CLIClient
import FeatureAPI
import FoundationEssentials
import GD2Error
import RESTAPI

/// `get-state` writes the daemon's state to a file in glusterd's format, for monitoring tools
/// (glusterd-handler.c, `glusterd_get_state`).
enum GlusterState {
    static let verb = GlusterVerb(
        name: "get-state",
        usage: "[<daemon>] [[odir </path/to/output/dir/>] [file <filename>]]",
        summary: "Get local state representation of mentioned daemon"
    ) { arguments, cluster in
        let path = try path(arguments)
        let text = try await text(cluster)
        do { try Data(text.utf8).write(to: URL(filePath: path)) } catch {
            throw Refusal("Failed to get daemon state: cannot write \(path): \(error)")
        }
        return Reply(text: "glusterd state dumped to \(path)\n", xml: [])
    }

    private static func path(_ arguments: [String]) throws(Refusal) -> String {
        var rest = arguments[...]
        if rest.first == "glusterd" { rest = rest.dropFirst() }
        var directory = "/var/run/gluster"
        let now = Date().formatted(.iso8601.dateSeparator(.omitted).timeSeparator(.omitted))
        var file = "glusterd_state_" + now.replacing("T", with: "_").filter { $0 != "Z" }
        while let word = rest.popFirst() {
            guard ["odir", "file"].contains(word), let value = rest.popFirst() else {
                throw Refusal("\nUsage:\n\(verb.name) \(verb.usage)\n")
            }
            if word == "odir" { directory = value } else { file = value }
        }
        while directory.count > 1, directory.hasSuffix("/") { directory.removeLast() }
        guard FileManager.default.fileExists(atPath: directory) else {
            throw Refusal(
                "Failed to get daemon state: Output directory \(directory) does not exist.")
        }
        return "\(directory)/\(file)"
    }

    private static func text(_ cluster: GlusterCluster) async throws -> String {
        let peers = try await cluster.peers()
        let own = peers.first?.id ?? ""
        let all = try await cluster.get(API.getClusterOptions())
        let opVersion = all.first { $0.name == "cluster.op-version" }?.value ?? ""
        let options = all.filter { $0.modified }
        var lines = [
            "[Global]", "MYUUID: \(own)", "op-version: \(opVersion)", "", "[Global options]",
        ]
        lines += options.map { "\($0.name): \($0.value)" } + ["", "[Peers]"]
        for (index, peer) in peers.dropFirst().enumerated() {
            let values = [
                ("primary_hostname", peer.glusterHost), ("uuid", peer.id),
                ("state", "Peer in Cluster"),
                ("connected", peer.online ? "Connected" : "Disconnected"),
                ("othernames", peer.name == peer.glusterHost ? "" : peer.name),
            ]
            lines += values.map { "Peer\(index + 1).\($0): \($1)" }
        }
        lines += ["", "[Volumes]"]
        var running: Set<String> = []
        for (index, volume) in try await cluster.volumes(nil).enumerated() {
            let daemons = try await cluster.get(API.volumeDaemons(volume.id))
                .filter { $0.peerID == own }.compactMap(\.kind)
            running.formUnion(daemons)
            let values = try await values(of: volume, daemons, own, cluster)
            lines += values.map { "Volume\(index + 1).\($0): \($1)" } + [""]
        }
        lines += ["", "[Services]"]
        for (index, name) in ["bitd", "scrub", "quotad"].enumerated() {
            // gd2 runs bitd and scrub per volume, not per node.
            let state = name == "quotad" && running.contains(name) ? "Online" : "Offline"
            lines += [
                "svc\(index + 1).name: \(name)", "svc\(index + 1).online_status: \(state)", "",
            ]
        }
        return (lines + ["", "[Misc]"]).map { $0 + "\n" }.joined()
    }

    private static func values(
        of volume: VolumeInfo, _ daemons: [String], _ own: String, _ cluster: GlusterCluster
    ) async throws -> [(String, String)] {
        let bricks = try await cluster.get(API.volumeBricksStatus(volume.id))
        let snapshots = await cluster.snapshotCounts(of: [volume])[volume.name] ?? 0
        let hasHealer = daemons.contains("shd")
        let isProfiled = volume.options["diagnostics.count-fop-hits"] == "on"
        var values = [
            ("name", volume.name), ("id", volume.id), ("type", volume.type.rawValue),
            ("transport_type", volume.transport), ("status", volume.state.rawValue),
            ("profile_enabled", isProfiled ? "1" : "0"), ("brickcount", "\(bricks.count)"),
        ]
        for (index, brick) in bricks.enumerated() {
            values += Self.values(of: brick, own).map { ("Brick\(index + 1).\($0)", $1) }
        }
        let copies = volume.replicaCount + (volume.arbiterCount ?? 0)
        values += [
            ("snap_count", "\(snapshots)"), ("stripe_count", "1"), ("replica_count", "\(copies)"),
            ("subvol_count", "\(volume.subvols.count)"),
            ("arbiter_count", "\(volume.arbiterCount ?? 0)"),
            ("disperse_count", "\(volume.disperseCount ?? 0)"),
            ("redundancy_count", "\(volume.disperseRedundancyCount ?? 0)"),
            ("quorum_status", "not_applicable"),
            ("snapd_svc.online_status", daemons.contains("snapd") ? "Online" : "Offline"),
            ("snapd_svc.inited", volume.state == .started ? "True" : "False"),
        ]
        values += try await moved(volume, own, cluster)
        values += [
            ("shd_svc.online_status", hasHealer ? "Online" : "Offline"),
            ("shd_svc.inited", hasHealer ? "True" : "False"), ("gsync_count", "0"),
        ]
        return values + volume.optionsAsTyped.map { ("options.\($0)", $1) }
    }

    /// glusterd reports ports and free space only for local bricks.
    private static func values(of brick: BrickStatus, _ own: String) -> [(String, String)] {
        let place = [
            ("path", "\(brick.info.host):\(brick.info.path)"), ("hostname", brick.info.host),
        ]
        let arbiter = brick.info.type == .arbiter ? [("is_arbiter", "1")] : []
        guard brick.info.peerID == own else { return place + arbiter }
        let isOnline = brick.online == true
        return place + arbiter + [
            ("port", isOnline ? "\(brick.port)" : "0"), ("rdma_port", "0"),
            ("port_registered", isOnline ? "1" : "0"),
            ("status", isOnline ? "Started" : "Stopped"),
            ("spacefree", "\(brick.size?.free ?? 0)Bytes"),
            ("spacetotal", "\(brick.size?.capacity ?? 0)Bytes"),
        ]
    }

    /// Returns the statistics of the last rebalance on this node.
    private static func moved(
        _ volume: VolumeInfo, _ own: String, _ cluster: GlusterCluster
    ) async throws -> [(String, String)] {
        var task: RebalanceStatus?
        do {
            task = try await cluster.get(API.rebalanceStatus(volume.id))
        } catch let error as GD2Error where error.code == .notFound { task = nil }
        let node = task?.nodes.first { $0.peerID == own }
        let status = node?.status.replacing(" ", with: "_") ?? "not_started"
        return [
            ("rebalance.id", task?.id ?? "00000000-0000-0000-0000-000000000000"),
            ("rebalance.status", status == "in_progress" ? "started" : status),
            ("rebalance.failures", node?.failures ?? "0"),
            ("rebalance.skipped", node?.skipped ?? "0"),
            ("rebalance.lookedup", node?.lookups ?? "0"), ("rebalance.files", node?.files ?? "0"),
            ("rebalance.data", "\(node?.size ?? "0")Bytes"),
            ("time_left", node?.leftSeconds ?? "0"),
        ]
    }
}
