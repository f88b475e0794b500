import CLIClient
import FeatureAPI
import FeatureCommands
import GD2Error
import RESTAPI

/// `volume geo-replication`, whose action comes after the volumes.
enum GlusterGeo {
    static let verb = GlusterVerb(
        name: "volume geo-replication",
        usage:
            "[<primary-volume>] [<secondary-ip>::<secondary-volume>] {create [ssh-port n] "
            + "[no-verify | push-pem] [force] | start [force] | stop [force] | pause [force] "
            + "| resume [force] | delete [reset-sync-time] | config [[!]<option> [<value>]] "
            + "| status [detail]}",
        summary: "Geo-sync operations", least: 1
    ) { arguments, cluster in
        let given = try GlusterArguments(arguments, cluster.call, required: [], accepting: .hyphens)
        let request = try GeoSyntax(given.arguments)
        if request.action == .status { return try await status(request, cluster) }
        let (volume, remote) = (request.names[0], request.names[1])
        let isConfig = request.action == .config
        let xml = [
            XML("geoRep", isConfig ? [] : [XML("primary", volume), XML("secondary", remote)])
        ]
        do {
            do { _ = try await cluster.volume(volume) } catch is Refusal {
                throw Refusal("Volume name \(volume) does not exist")
            }
            let found = try await session(volume, remote, cluster)
            if let blocker = request.blocker(in: found?.state) { throw Refusal(blocker) }
            if isConfig, let found {
                return try await config(request.names, request.rest, of: found, given, cluster)
            }
            if request.action == .create {
                try await GeoCreation(request, existing: found, given.common).run()
            } else if !request.isDone(in: found?.state) {
                try await change(request, given.common)
            }
        } catch var refusal as Refusal {
            refusal.xml = xml
            throw refusal
        }
        return Reply(
            text:
                "\(request.action.gerund) geo-replication session between \(volume) & \(remote) "
                + "has been successful\n", xml: xml)
    }

    private static func session(_ volume: String, _ remote: String, _ cluster: GlusterCluster)
        async throws -> GeorepSession?
    {
        do { return try await cluster.get(API.georepStatus(volume, remote)) } catch let error
            as GD2Error where error.code == .notFound
        { return nil }
    }

    private static func change(_ request: GeoSyntax, _ common: CommonOptions) async throws {
        let (volume, remote) = (request.names[0], request.names[1])
        if let transition = GeoOperations.Transition(rawValue: request.action.rawValue) {
            try await common.change(GeoOperations.change(volume, remote, transition))
        } else {
            try await common.change(
                GeoOperations.delete(volume, remote, resetsSyncTime: !request.rest.isEmpty))
        }
    }

    private static func config(
        _ names: [String], _ arguments: [String], of session: GeorepSession,
        _ given: GlusterArguments, _ cluster: GlusterCluster
    ) async throws -> Reply {
        if let name = arguments.first, name.hasPrefix("!") || arguments.count > 1 {
            let value = name.hasPrefix("!") ? nil : arguments.dropFirst().joined(separator: " ")
            if name == "ignore-deletes", value == "true" {
                try given.confirmOnTerminal(
                    "Enable ignore-deletes? Files that you delete on the primary "
                        + "will no longer be deleted on \(names[1]).")
            }
            let body: [String: String?] = [String(name.trimmingPrefix("!")): value]
            try await given.common.change(API.georepConfigSet(names[0], names[1], body: body))
            let message = "geo-replication config updated successfully"
            return Reply(
                text: "\(message)\n",
                xml: [XML("geoRep", [XML("config", [XML("message", message)])])])
        }
        let wanted = arguments.first?.replacing("-", with: "_")
        var all = try await cluster.get(API.georepConfigGet(names[0], names[1]))
            .map { XML($0.name.replacing("-", with: "_"), $0.value) }
        all.append(XML("log_file", session.logFile))
        let options = all.filter { wanted == nil || $0.name == wanted }.sorted { $0.name < $1.name }
        if let name = arguments.first, options.isEmpty {
            throw Refusal(
                "unknown option \(name); list the options with gluster volume geo-replication "
                    + "\(names[0]) \(names[1]) config")
        }
        let elements = options.map { XML(arguments.first ?? $0.name, $0.text) }
        return Reply(
            text: options.map { arguments.isEmpty ? "\($0.name):\($0.text)\n" : "\($0.text)\n" }
                .joined(), xml: [XML("geoRep", [XML("config", elements)])])
    }

    private static func status(_ request: GeoSyntax, _ cluster: GlusterCluster) async throws
        -> Reply
    {
        let names = request.names
        if let name = names.first { _ = try await cluster.volume(name) }
        var sessions: [GeorepSession] = []
        if names.count < 2 {
            let all = try await cluster.get(API.georepStatusList())
            sessions = all.filter { names.isEmpty || $0.volume == names[0] }
        } else if let found = try await session(names[0], names[1], cluster) {
            sessions = [found]
        }
        if sessions.isEmpty, !cluster.call.isXML || names.count == 2 {
            let scope = ["", " for ", " between "][names.count] + names.joined(separator: " and ")
            let message = "No active geo-replication sessions\(scope)"
            if !cluster.call.isXML { try write("\(message)\n") }
            throw Refusal(message, line: "")
        }
        for index in sessions.indices {
            sessions[index].workers = try await listedWorkers(of: sessions[index], cluster)
        }
        let volumes = Dictionary(grouping: sessions, by: \.volume).sorted { $0.key < $1.key }.map {
            name, own in
            XML("volume", [XML("name", name), XML("sessions", own.map(\.xml))])
        }
        return Reply(
            text: table(sessions, !request.rest.isEmpty),
            xml: [XML("geoRep", volumes)])
    }

    /// Tools match the rows to the bricks in `volume info` by host name, and take a missing row for
    /// an offline brick. Given an `Unknown` row, they would report a checkpoint as complete
    /// (GlusterFS extras/geo-rep/schedule_georep.py.in).
    private static func listedWorkers(of session: GeorepSession, _ cluster: GlusterCluster)
        async throws -> [GeorepWorker]
    {
        let bricks = try await cluster.volume(session.volumeID).subvols.flatMap(\.bricks)
        let hosts = Dictionary(bricks.map { ($0.peerID, $0.host) }) { first, _ in first }
        var listed: [GeorepWorker] = []
        for var worker in session.workers {
            worker.host = hosts[worker.peerID] ?? worker.host
            if worker.status != "Unknown" {
                listed.append(worker)
            } else if !cluster.call.isXML {
                writeError("warning: cannot get the status of brick \(worker.host):\(worker.brick)")
            }
        }
        return listed
    }

    private static func table(_ sessions: [GeorepSession], _ isDetailed: Bool) -> String {
        let columns =
            [
                "primary_node", "primary_vol", "primary_brick", "secondary_user", "secondary",
                "secondary_node", "status", "crawl_status", "last_synced",
            ]
            + (isDetailed
                ? [
                    "entry", "data", "meta", "failures", "checkpoint_time", "checkpoint_completed",
                    "checkpoint_completion_time",
                ] : [])
        var rows = [
            columns.map { ($0 == "last_synced" ? $0 : $0.replacing("_", with: " ")).uppercased() }
        ]
        for session in sessions {
            for fields in session.workers.map(session.fields) {
                rows.append(
                    columns.map { name in fields.first { $0.name == name }?.text ?? session.volume }
                )
            }
        }
        let widths = columns.indices.map { index in rows.map { $0[index].count }.max() ?? 0 }
        // glusterd prints a separator even for the seven columns that only `detail` fills.
        let end = isDetailed ? "" : String(repeating: " ", count: 7)
        var lines: [String] = rows.map { row in
            zip(row, widths).map { $0.padded($1 + 3) }.joined(separator: " ") + end
        }
        let ruleWidth = widths.reduce(0, +) + 3 * widths.count + 4
        lines.insert(String(repeating: "-", count: ruleWidth), at: 1)
        return " \n" + lines.map { $0 + "\n" }.joined()
    }
}

extension GeorepSession {
    /// `log-file` in GlusterFS's gsyncd.conf.
    fileprivate var logFile: String {
        let name = "\(volume)_\(remoteHosts.first?.host ?? "")_\(remoteVolume)"
        return "/var/log/glusterfs/geo-replication/\(name)/gsyncd.log"
    }

    fileprivate var xml: XML {
        let name = "\(workers.first?.peerID ?? ""):ssh://\(remote):\(remoteVolumeID)"
        return XML(
            "session", [XML("session_secondary", name)] + workers.map { XML("pair", fields($0)) })
    }

    fileprivate func fields(_ worker: GeorepWorker) -> [XML] {
        func active(_ name: String, _ value: String?) -> XML {
            XML(name, (worker.status == "Active" ? value : nil) ?? "N/A")
        }
        func time(_ seconds: Int) -> String? { seconds == 0 ? nil : GeoSyntax.localTime(seconds) }
        return [
            XML("primary_node", worker.host), XML("primary_brick", worker.brick),
            XML("secondary_user", remoteUser), XML("secondary", remote),
            XML("secondary_node", worker.remoteHost.isEmpty ? "N/A" : worker.remoteHost),
            XML("status", worker.status),
            active("crawl_status", worker.crawl), active("entry", "\(worker.entries)"),
            active("data", "\(worker.data)"),
            active("meta", "\(worker.metadata)"), active("failures", "\(worker.failures)"),
            active(
                "checkpoint_completed",
                worker.checkpoint == 0 ? nil : worker.isCheckpointDone ? "Yes" : "No"),
            XML("primary_node_uuid", worker.peerID), active("last_synced", time(worker.lastSynced)),
            active("checkpoint_time", time(worker.checkpoint)),
            active("checkpoint_completion_time", nil),
        ]
    }
}
