import CLIClient
import FeatureAPI
import GD2Error
import RESTAPI

/// The contents of the file that `get-state` writes.
struct StateReport {
    private typealias Values = [(String, String)]

    private let cluster: GlusterCluster
    private let listsClients: Bool
    /// All nodes, with this node first.
    private let peers: [PeerInfo]
    private let options: [VolumeOptionInfo]
    private var own: String { peers.first?.id ?? "" }

    init(_ cluster: GlusterCluster, listsClients: Bool) async throws {
        self.cluster = cluster
        self.listsClients = listsClients
        peers = try await cluster.peers()
        options = try await cluster.get(API.getClusterOptions())
    }

    /// The `volumeoptions` form, which numbers the options and lists the last one first.
    static func optionLines(_ cluster: GlusterCluster) async throws -> [String] {
        var lines = ["[Volume Options]"]
        for (index, volume) in try await cluster.volumes(nil).enumerated() {
            let all = try await cluster.get(API.volumeOptionsGet(volume.id))
            var values = [("name", volume.name), ("options.count", "\(all.count)")]
            for (number, option) in all.enumerated().reversed() {
                let typed = volume.typedOptions?[option.name] ?? option.value
                let value = typed.isEmpty ? "(null)" : typed
                let shown = option.modified ? value : "\(value) (DEFAULT)"
                values.append(("options.value\(number + 1)", shown))
                values.append(("options.key\(number + 1)", option.name))
            }
            lines += Self.lines(values, below: "Volume\(index + 1)")
        }
        return lines
    }

    func lines() async throws -> [String] {
        let opVersion = options.first { $0.name == "cluster.op-version" }?.value ?? ""
        var lines = [
            "[Global]", "MYUUID: \(own)", "op-version: \(opVersion)", "", "[Global options]",
        ]
        lines += options.filter { $0.modified }.map { "\($0.name): \($0.typedValue ?? $0.value)" }
        lines += ["", "[Peers]"]
        for (index, peer) in peers.dropFirst().enumerated() {
            let values: Values = [
                ("primary_hostname", peer.glusterHost), ("uuid", peer.id),
                ("state", "Peer in Cluster"),
                ("connected", peer.online ? "Connected" : "Disconnected"),
                ("othernames", peer.name == peer.glusterHost ? "" : peer.name),
            ]
            lines += Self.lines(values, below: "Peer\(index + 1)")
        }
        lines += ["", "[Volumes]"]
        var running: Set<String> = []
        let snapshots = await readFeature("snapshots") {
            try await cluster.get(API.snapshotListAll())
        }
        let sessions = await readFeature("geo-replication") {
            try await cluster.get(API.georepStatusList())
        }
        for (index, volume) in try await cluster.volumes(nil).enumerated() {
            let daemons = try await daemons(of: volume)
            running.formUnion(daemons)
            var values = try await brickValues(of: volume)
            if let snapshots {
                values += Self.values(of: snapshots.first { $0.volume == volume.name })
            }
            values += try await layoutValues(of: volume, daemons)
            if let sessions {
                let hasSessions = sessions.contains { $0.volume == volume.name }
                values += hasSessions ? try await pairs(of: volume) : [("gsync_count", "0")]
            }
            values += volume.optionsAsTyped.map { ("options.\($0.key)", $0.value) }
            lines += Self.lines(values, below: "Volume\(index + 1)") + [""]
        }
        lines += ["", "[Services]"]
        for (index, name) in ["bitd", "scrub", "quotad"].enumerated() {
            let state = running.contains(name) ? "Online" : "Offline"
            lines += Self.lines(
                [("name", name), ("online_status", state)], below: "svc\(index + 1)")
            lines.append("")
        }
        return lines + ["", "[Misc]"]
    }

    private static func lines(_ values: Values, below prefix: String) -> [String] {
        values.map { "\(prefix).\($0.0): \($0.1.onOneLine)" }
    }

    private static func nested(_ values: Values, below prefix: String) -> Values {
        values.map { ("\(prefix).\($0.0)", $0.1) }
    }

    /// Reads from a feature that may be disabled. If that fails, its lines are omitted.
    private func readFeature<Value>(
        _ subject: String, _ read: () async throws -> Value
    ) async -> Value? {
        do { return try await read() } catch {
            cluster.warn(omitting: subject, (error as? GD2Error)?.message ?? "\(error)")
            return nil
        }
    }

    /// Returns the kinds of the volume's daemons that are running on this node.
    private func daemons(of volume: VolumeInfo) async throws -> [String] {
        guard volume.state == .started else { return [] }
        let all = try await cluster.get(API.volumeDaemons(volume.id)).filter { $0.peerID == own }
        if let message = all.first?.message {
            throw Refusal("Failed to get daemon state: \(message)")
        }
        return all.compactMap(\.kind)
    }

    private func brickValues(of volume: VolumeInfo) async throws -> Values {
        let bricks = try await cluster.get(API.volumeBricksStatus(volume.id))
            .filter { $0.info.type != .thinArbiter }
        var details: [BrickDetail] = []
        if listsClients, volume.state == .started {
            details = try await cluster.get(API.brickDetails(volume.id, "clients"))
        }
        var values: Values = [
            ("name", volume.name), ("id", volume.id), ("type", volume.type.rawValue),
            ("transport_type", volume.transport), ("status", volume.state.rawValue),
            ("profile_enabled", volume.isProfiled ? "1" : "0"), ("brickcount", "\(bricks.count)"),
        ]
        for (index, brick) in bricks.enumerated() {
            let clients = details.dropFirst(index).first?.clients
            values += Self.nested(self.values(of: brick, clients), below: "Brick\(index + 1)")
        }
        return values
    }

    /// glusterd reports ports, free space and clients only for local bricks.
    private func values(of brick: BrickStatus, _ clients: [BrickClient]?) -> Values {
        var values: Values = [
            ("path", "\(brick.info.host):\(brick.info.path)"), ("hostname", brick.info.host),
        ]
        if brick.info.type == .arbiter { values.append(("is_arbiter", "1")) }
        guard brick.info.peerID == own else { return values }
        let (isOnline, size) = (brick.online == true, brick.size ?? SizeInfo())
        values += [
            ("port", isOnline ? "\(brick.port)" : "0"), ("rdma_port", "0"),
            ("port_registered", isOnline ? "1" : "0"), ("status", isOnline ? "Started" : "Stopped"),
        ]
        values += [("spacefree", "\(size.free)Bytes"), ("spacetotal", "\(size.capacity)Bytes")]
        guard isOnline, let clients else { return values }
        values.append(("client_count", "\(clients.count)"))
        for (index, client) in clients.enumerated() {
            let fields: Values = [
                ("hostname", client.address), ("bytesread", "\(client.readBytes)"),
                ("byteswrite", "\(client.writtenBytes)"), ("opversion", "\(client.opVersion)"),
            ]
            values += Self.nested(fields, below: "Client\(index + 1)")
        }
        return values
    }

    private static func values(of list: SnapList?) -> Values {
        let snapshots = list?.snapshots ?? []
        var values: Values = []
        for (index, snapshot) in snapshots.enumerated() {
            let time = snapshot.createdAt.replacing("T", with: " ").replacing("Z", with: " +0000")
            var fields = [("name", snapshot.info.name), ("id", snapshot.info.id), ("time", time)]
            if !snapshot.description.isEmpty {
                fields.append(("description", snapshot.description))
            }
            fields.append(("status", "in_use"))
            values += nested(fields, below: "snapshot\(index + 1)")
        }
        return values + [("snap_count", "\(snapshots.count)")]
    }

    private func layoutValues(of volume: VolumeInfo, _ daemons: [String]) async throws -> Values {
        let arbiters = volume.arbiterCount ?? 0
        var values: Values = [
            ("stripe_count", "1"), ("replica_count", "\(volume.replicaCount + arbiters)"),
            ("subvol_count", "\(volume.subvols.count)"), ("arbiter_count", "\(arbiters)"),
            ("disperse_count", "\(volume.disperseCount ?? 0)"),
            ("redundancy_count", "\(volume.disperseRedundancyCount ?? 0)"),
            ("quorum_status", quorum(of: volume)),
        ]
        values.append(("snapd_svc.online_status", daemons.contains("snapd") ? "Online" : "Offline"))
        values.append(("snapd_svc.inited", volume.state == .started ? "True" : "False"))
        values += try await rebalance(of: volume)
        values.append(("shd_svc.online_status", daemons.contains("shd") ? "Online" : "Offline"))
        values.append(("shd_svc.inited", daemons.contains("shd") ? "True" : "False"))
        return values
    }

    private func quorum(of volume: VolumeInfo) -> String {
        guard volume.options["cluster.server-quorum-type"] == "server" else {
            return "not_applicable"
        }
        let share = 100 * Double(peers.count { $0.online }) / Double(max(1, peers.count))
        let ratio = options.first { $0.name == "cluster.server-quorum-ratio" && $0.modified }
            .flatMap { Double($0.value.prefix { $0 != "%" }) }
        let isMet = ratio.map { share >= $0 } ?? (share > 50)
        return isMet ? "meets" : "does_not_meet"
    }

    /// Returns the statistics of the last rebalance on this node.
    private func rebalance(of volume: VolumeInfo) async throws -> Values {
        // `glusterd_volume_get_rebalance_status_str` in GlusterFS's glusterd-utils.c.
        let names = [
            1: "started", 2: "stopped", 3: "completed", 4: "failed", 5: "layout_fix_started",
            6: "layout_fix_stopped", 7: "layout_fix_complete", 8: "layout_fix_failed",
        ]
        let task = try await cluster.activeTask(of: volume)
        let node = task?.nodes.first { $0.peerID == own }
        let number = RebalanceStatus.number(node?.status ?? "", task?.command == "fix-layout").0
        var values: Values = [
            ("rebalance.id", task?.id ?? "00000000-0000-0000-0000-000000000000"),
            ("rebalance.status", names[number] ?? "not_started"),
        ]
        let counts: [(String, String?)] = [
            ("failures", node?.failures), ("skipped", node?.skipped), ("lookedup", node?.lookups),
            ("files", node?.files),
        ]
        values += counts.map { ("rebalance.\($0.0)", $0.1 ?? "0") }
        values.append(("rebalance.data", glusterSize(Int64(node?.size ?? "") ?? 0)))
        values.append(("time_left", node?.leftSeconds ?? "0"))
        return values
    }

    /// Returns this node's geo-replication workers, which have the same fields as in the XML of
    /// `geo-replication status`.
    private func pairs(of volume: VolumeInfo) async throws -> Values {
        func find(_ name: String, in elements: [XML]) -> [XML] {
            elements.flatMap { $0.name == name ? [$0] : find(name, in: $0.children) }
        }
        let reply = try await GlusterGeo.verb.run([volume.name, "status"], cluster)
        var (values, count) = (Values(), 0)
        for session in find("session", in: reply?.xml ?? []) {
            let name = find("session_secondary", in: session.children).first?.text ?? ""
            for pair in find("pair", in: session.children)
            where find("primary_node_uuid", in: pair.children).first?.text == own {
                count += 1
                var fields: Values = [("session_secondary", name), ("primary_volume", volume.name)]
                fields += pair.children.filter { $0.name != "primary_node_uuid" }
                    .map { ($0.name, $0.text) }
                values += Self.nested(fields, below: "pair\(count)")
            }
        }
        return [("gsync_count", "\(count)")] + values
    }
}
