import CLIClient
import FeatureAPI
import FeatureCommands
import FoundationEssentials
import RESTAPI

/// `volume geo-replication`, whose action comes after the volumes.
enum GlusterGeo {
    private static let changes = [
        "create": "Creating", "start": "Starting", "stop": "Stopping", "pause": "Pausing",
        "resume": "Resuming", "delete": "Deleting",
    ]

    static let verb = GlusterVerb(
        name: "volume geo-replication",
        usage:
            "[<primary-volume>] [<secondary-ip>::<secondary-volume>] {create [ssh-port n] [force] "
            + "| start | stop | pause | resume | delete [reset-sync-time] "
            + "| config [[!]<option> [<value>]] | status [detail]}",
        summary: "Geo-sync operations", least: 1
    ) { arguments, cluster in
        let names = Array(
            arguments.prefix { changes[$0] == nil && !["status", "config"].contains($0) })
        let rest = Array(arguments.dropFirst(names.count + 1))
        guard let action = arguments.dropFirst(names.count).first,
            action == "status" || names.count == 2
        else {
            throw Refusal("expected a volume, HOST::VOLUME and an action; see gluster volume help")
        }
        if let name = names.first { _ = try await cluster.volume(name) }
        if action == "status" {
            return try await status(names, isDetailed: rest == ["detail"], cluster)
        }
        guard let doing = changes[action] else { return try await config(names, rest, cluster) }
        try await change(action, names, rest, cluster)
        return Reply(
            text:
                "\(doing) geo-replication session between \(names[0]) & \(names[1]) has been "
                + "successful\n",
            xml: [XML("geoRep", [XML("primary", names[0]), XML("secondary", names[1])])])
    }

    private static func change(
        _ action: String, _ names: [String], _ arguments: [String], _ cluster: GlusterCluster
    ) async throws {
        let flags = try Flags(arguments, of: action)
        let given = try GlusterArguments(
            names + flags.others, cluster.call, required: ["<volume>", "<remote>"], most: 2)
        let (volume, remote) = (given.name, given.arguments[1])
        if let transition = GeoOperations.Transition(rawValue: action) {
            try await given.common.change(GeoOperations.change(volume, remote, transition))
        } else if action == "create" {
            try await given.common.change(
                GeoOperations.create(volume, remote, port: flags.port, force: flags.isForced))
        } else {
            try await given.common.change(
                GeoOperations.delete(volume, remote, resetsSyncTime: flags.resetsSyncTime))
        }
    }

    /// The arguments after an action that changes a session.
    struct Flags {
        var port = GeoOperations.defaultSSHPort
        var isForced = false
        var resetsSyncTime = false
        var others: [String] = []

        init(_ arguments: [String], of action: String) throws(Refusal) {
            // The secondary site accepts the key with its own command, so there is nothing to push.
            var rest = arguments.filter { !["push-pem", "no-verify"].contains($0) }[...]
            while let word = rest.popFirst() {
                switch (word, action) {
                case ("force", _): isForced = true
                case ("ssh-port", "create"): port = try Self.port(rest.popFirst())
                case ("reset-sync-time", "delete"): resetsSyncTime = true
                case ("ssh-port", _), ("reset-sync-time", _):
                    throw Refusal("Unknown option '--\(word)'")
                default: others.append(word)
                }
            }
        }

        private static func port(_ word: String?) throws(Refusal) -> Int {
            let option = "'--ssh-port <ssh-port>'"
            guard let word, word != "force", !word.hasPrefix("-") else {
                throw Refusal("Missing value for \(option)")
            }
            guard let port = Int(word) else {
                throw Refusal("The value '\(word)' is invalid for \(option)")
            }
            return port
        }
    }

    private static func config(_ names: [String], _ arguments: [String], _ cluster: GlusterCluster)
        async throws -> Reply
    {
        if let name = arguments.first, name.hasPrefix("!") || arguments.count > 1 {
            let value = name.hasPrefix("!") ? nil : arguments.dropFirst().joined(separator: " ")
            let body: [String: String?] = [String(name.trimmingPrefix("!")): value]
            try await cluster.common.change(API.georepConfigSet(names[0], names[1], body: body))
            return Reply(
                text: "geo-replication config updated successfully\n", xml: [XML("geoRep")])
        }
        let wanted = arguments.first?.replacing("-", with: "_")
        let options = try await cluster.get(API.georepConfigGet(names[0], names[1]))
            .map { XML($0.name.replacing("-", with: "_"), $0.value) }
            .filter { wanted == nil || $0.name == wanted }
        if let name = arguments.first, options.isEmpty {
            throw Refusal(
                "unknown option \(name); list the options with gluster volume geo-replication "
                    + "\(names[0]) \(names[1]) config")
        }
        return Reply(
            text: options.map { arguments.isEmpty ? "\($0.name):\($0.text)\n" : "\($0.text)\n" }
                .joined(), xml: [XML("geoRep", [XML("config", options)])])
    }

    private static func status(_ names: [String], isDetailed: Bool, _ cluster: GlusterCluster)
        async throws -> Reply
    {
        let sessions =
            try await names.count == 2
            ? [cluster.get(API.georepStatus(names[0], names[1]))]
            : cluster.get(API.georepStatusList()).filter {
                names.isEmpty || $0.volume == names[0]
            }
        if sessions.isEmpty, !cluster.call.isXML {
            throw Refusal("No active geo-replication sessions\ngeo-replication command failed")
        }
        let volumes = Dictionary(grouping: sessions, by: \.volume).sorted { $0.key < $1.key }.map {
            name, own in
            XML("volume", [XML("name", name), XML("sessions", own.map(\.xml))])
        }
        return Reply(
            text: table(sessions, isDetailed),
            xml: [XML("geoRep", volumes)])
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
        var lines = rows.map { zip($0, widths).map { $0.padded($1 + 4) }.joined() }
        lines.insert(String(repeating: "-", count: lines[0].count), at: 1)
        return " \n" + lines.map { $0 + "\n" }.joined()
    }
}

extension GeorepSession {
    fileprivate var xml: XML {
        let name = "\(workers.first?.peerID ?? ""):ssh://\(remote):\(remoteVolumeID)"
        return XML(
            "session", [XML("session_secondary", name)] + workers.map { XML("pair", fields($0)) })
    }

    fileprivate func fields(_ worker: GeorepWorker) -> [XML] {
        func active(_ name: String, _ value: String?) -> XML {
            XML(name, (worker.status == "Active" ? value : nil) ?? "N/A")
        }
        func time(_ seconds: Int) -> String? {
            seconds == 0
                ? nil
                : String(
                    Date(timeIntervalSince1970: Double(seconds)).ISO8601Format().dropLast()
                        .replacing("T", with: " "))
        }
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
