import CLIClient
import CLICommands
import FeatureAPI
import FeatureCommands
import RESTAPI

extension GlusterVerb {
    /// The verbs that monitor and maintain bricks.
    static let watchVerbs = [
        GlusterStatus.verb,
        GlusterVerb(
            name: "volume heal",
            usage: "<VOLNAME> [enable | disable | full |statistics [heal-count] |info "
                + "[summary | split-brain] |split-brain {bigger-file <FILE> | latest-mtime <FILE> "
                + "|source-brick <HOSTNAME:BRICKNAME> [<FILE>]} "
                + "|granular-entry-heal {enable | disable}]",
            summary: "self-heal commands on volume specified by <VOLNAME>", least: 1, run: heal),
        profile,
        top,
        GlusterVerb(
            name: "volume statedump", usage: "<VOLNAME> [all|mem|iobuf|callpool|priv|fd|inode]...",
            summary: "perform statedump on bricks", least: 1, title: "volume statedump"
        ) { arguments, cluster in
            _ = try await cluster.volume(arguments[0])
            let given = try GlusterArguments(arguments, cluster.call)
            let request = try StatedumpOperations.dump(given.name, parts: given.arguments(from: 1))
            let dumps = try await given.common.change(request).value
            try StatedumpOperations.requireBrickDump(in: dumps, of: given.name)
            return Reply(text: "volume statedump: success\n", xml: [])
        },
        passed(
            "volume barrier", "<VOLNAME> {enable|disable}",
            "Barrier/unbarrier file operations on a volume", required: ["<name>", "<action>"],
            most: 2
        ) { try .barrier(on: $0.name, action: $0.arguments[1]) },
        passed(
            "volume clear-locks",
            "<VOLNAME> <path> kind {blocked|granted|all} "
                + "{inode [range]|entry [basename]|posix [range]}", "Clear locks held on path",
            required: ["<name>", "<path>", "<arguments> ..."]
        ) { try .clearLocks(on: $0.name, path: $0.arguments[1], arguments: $0.arguments(from: 2)) },
        quota, inodeQuota,
        bitrot,
    ]

    private static let bitrot = GlusterVerb(
        name: "volume bitrot", usage: "<VOLNAME> {enable|disable|scrub ...}",
        summary: "Bitrot operations", least: 2
    ) { arguments, cluster in
        let (volume, value) = try await (cluster.volume(arguments[0]).name, arguments.last ?? "")
        if value == "status", cluster.call.isXML {
            throw Refusal("scrub status is not available as XML; use glustercli -o json")
        }
        let given = try GlusterArguments(
            arguments, cluster.call, required: ["<name>", "<action>"], most: 3)
        let operation = try BitrotAction(given.arguments[1], given.arguments(from: 2).first)
            .operation(
                on: given.name)
        guard value != "status" else { return try await given.show(operation) }
        try await given.run(operation)
        let text =
            switch arguments[1] {
            case "enable", "disable": "success bitrot \(value)d for volume \(volume)"
            case "scrub" where value == "ondemand": "scrubber started ondemand for volume \(volume)"
            case "scrub": "scrubber \(value)d for volume \(volume)"
            case "scrub-throttle", "scrub-frequency":
                "\(arguments[1]) is set to \(value) successfully for volume \(volume)"
            default: "success"
            }
        return Reply(text: "volume bitrot: \(text)\n", xml: [])
    }

    private static let top = GlusterVerb(
        name: "volume top",
        usage: "<VOLNAME> {open|read|write|opendir|readdir|clear} [brick <brick>] "
            + "[list-cnt <value>]", summary: "volume top operations", least: 2
    ) { arguments, cluster in
        guard cluster.call.isXML else {
            let given = try GlusterArguments(
                arguments, cluster.call, required: ["<name>", "<arguments> ..."])
            return try await given.show(
                TopArguments(given.arguments(from: 1)).operation(on: given.name))
        }
        let top = try TopArguments(Array(arguments.dropFirst()))
        let volume = try await cluster.volume(arguments[0])
        let bricks = try await cluster.get(top.request(volume.id))
        // gf1_cli_top_op of GlusterFS's rpc/xdr/src/cli1-xdr.x.
        let number =
            ["clear", "open", "read", "write", "opendir", "readdir", "read-perf", "write-perf"]
            .firstIndex(of: top.kind) ?? 0
        return Reply(
            text: "",
            xml: [
                XML(
                    "volTop",
                    [XML("brickCount", bricks.count), XML("topOp", number)]
                        + bricks.map(\.glusterXML))
            ])
    }

    /// Creates a verb whose arguments and output are the same in glustercli and `gluster`.
    private static func passed(
        _ name: String, _ usage: String, _ summary: String, required: [String], most: Int = .max,
        operation: @escaping @Sendable (GlusterArguments) throws -> ReportOperation
    ) -> GlusterVerb {
        GlusterVerb(name: name, usage: usage, summary: summary, least: 2) { arguments, cluster in
            let given = try GlusterArguments(
                arguments, cluster.call, required: required, most: most)
            guard cluster.call.isXML else { return try await given.show(operation(given)) }
            try await given.run(operation(given))
            return Reply(text: "", xml: [])
        }
    }

    private static func heal(_ arguments: [String], _ cluster: GlusterCluster) async throws
        -> Reply?
    {
        let volume = try await cluster.volume(arguments[0])
        let healAction = arguments.dropFirst().joined(separator: " ")
        func operation(_ given: GlusterArguments) throws -> ReportOperation {
            try HealAction(given.arguments(from: 1)).operation(
                on: given.name, usesGlfshealStatus: true)
        }
        func run() async throws {
            let given = try GlusterArguments(arguments, cluster.call)
            try await given.run(operation(given))
        }
        switch healAction {
        case "", "full":
            try await run()
            let kind = healAction.isEmpty ? "index" : "full"
            return Reply(
                text: "Launching heal operation to perform \(kind) self heal on volume "
                    + "\(volume.name) has been successful \nUse heal info commands to check "
                    + "status.\n", xml: [])
        case "enable", "disable":
            try await run()
            let verb = healAction == "enable" ? "Enable" : "Disable"
            return Reply(
                text: "\(verb) heal on volume \(volume.name) has been successful \n", xml: [])
        case "granular-entry-heal enable", "granular-entry-heal disable":
            try await run()
            let verb = arguments[2] == "enable" ? "Enable" : "Disable"
            return Reply(
                text: "\(verb) granular entry heal on volume \(volume.name) has been successful \n",
                xml: [])
        case "info", "info summary", "info split-brain":
            guard volume.type != .distribute else {
                // Monitoring scripts match this text (GlusterFS heal/src/glfs-heal.c, `main`).
                let types = healAction == "info split-brain" ? "replicate" : "replicate/disperse"
                throw Refusal("Volume \(volume.name) is not of type \(types)")
            }
            guard cluster.call.isXML else { break }
            let isSummary = healAction == "info summary"
            let route =
                isSummary
                ? API.selfHealInfoSummary
                : healAction == "info" ? API.selfHealInfo : API.splitBrainInfo
            let bricks = try await cluster.get(route(volume.id))
            let all = bricks.map { $0.glusterXML(isSummary) }
            return Reply(
                text: "", xml: [XML("healInfo", [XML("bricks", all)])], isXMLFirst: true)
        default:
            if cluster.call.isXML {
                throw Refusal("heal \(healAction) is not available as XML; use glustercli -o json")
            }
        }
        let given = try GlusterArguments(arguments, cluster.call)
        return try await given.show(operation(given))
    }
}

extension BrickHealInfo {
    /// As GlusterFS's heal/src/glfs-heal.c writes it.
    fileprivate func glusterXML(_ isSummary: Bool) -> XML {
        let number = { (count: Int?) in
            isConnected ? "\(max(0, count ?? 0))" : "-"
        }
        let counts =
            isSummary
            ? [
                XML("totalNumberOfEntries", number(totalEntries)),
                XML("numberOfEntriesInHealPending", number(pendingEntries)),
                XML("numberOfEntriesInSplitBrain", number(splitBrainEntries)),
                XML("numberOfEntriesPossiblyHealing", number(0)),
            ]
            : (entries ?? []).map { entry in
                var file = XML("file", entry.path.isEmpty ? "<gfid:\(entry.gfid)>" : entry.path)
                file.attributes = [("gfid", entry.gfid)]
                return file
            } + [XML("numberOfEntries", number(totalEntries))]
        var brick = XML("brick", [XML("name", name), XML("status", status)] + counts)
        brick.attributes = [("hostUuid", hostID)]
        return brick
    }
}
