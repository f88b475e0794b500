import CLIClient
import CLICommands
import GD2Error
import RESTAPI

extension GlusterVerb {
    /// glusterd creates the last directory of a brick's path automatically.
    static let newBrickFlags = ["create-brick-dir": true]

    static let brickVerbs = [
        GlusterVerb(
            name: "volume add-brick",
            usage: "<VOLNAME> [<replica> <COUNT> [arbiter <COUNT>]] <NEW-BRICK> ... [force]",
            summary: "add brick to volume <VOLNAME>", least: 2, title: "volume add-brick",
            namesVolume: false, operation: ("volAddBrick", "Add Brick unsuccessful")
        ) { arguments, cluster in
            _ = try await cluster.volume(arguments[0])
            try await cluster.namingHosts(in: arguments) {
                let given = try GlusterArguments(arguments, cluster.call, accepting: .force)
                let body = try VolExpandReq(
                    arguments: given.arguments(from: 1), force: given.isForced, flags: newBrickFlags
                )
                try await given.common.perform(
                    ChangeOperation(API.volumeExpand(given.name, body: body)))
            }
            return Reply(
                text: "volume add-brick: success\n", operation: "volAddBrick",
                "Add Brick successful")
        },
        GlusterVerb(
            name: "volume remove-brick",
            usage: "<VOLNAME> [replica <COUNT>] <BRICK> ... <start|stop|status|commit|force>",
            summary: "remove brick from volume <VOLNAME>", least: 2, title: "volume remove-brick",
            namesVolume: false, run: removeBrick),
        GlusterVerb(
            name: "volume replace-brick",
            usage: "<VOLNAME> <SOURCE-BRICK> <NEW-BRICK> {commit force}",
            summary: "replace-brick operations", least: 3, title: "volume replace-brick",
            namesVolume: false
        ) { arguments, cluster in
            _ = try await cluster.volume(arguments[0])
            try await cluster.namingHosts(in: arguments) {
                let given = try GlusterArguments(
                    arguments, cluster.call,
                    required: ["<name>", "<old HOST:/PATH>", "<new HOST:/PATH>"], accepting: .force)
                let body = try BrickReplacement(
                    old: given.arguments[1], new: given.arguments[2],
                    arguments: given.arguments(from: 3),
                    force: given.isForced
                ).body(flags: newBrickFlags)
                try await given.common.perform(
                    ChangeOperation(API.replaceBrick(given.name, body: body)))
            }
            let message = "replace-brick commit force operation successful"
            return Reply(
                text: "volume replace-brick: success: \(message)\n", xml: [], message: message)
        },
        GlusterVerb(
            name: "volume reset-brick",
            usage: "<VOLNAME> <SOURCE-BRICK> {{start} | {<NEW-BRICK> commit}}",
            summary: "reset-brick operations", least: 3, title: "volume reset-brick",
            namesVolume: false
        ) { arguments, cluster in
            _ = try await cluster.volume(arguments[0])
            let given = try GlusterArguments(
                arguments, cluster.call, required: ["<name>", "<HOST:/PATH>", "<action> ..."],
                accepting: .force)
            let brick = try BrickSpec(validating: given.arguments[1])
            let reset = try ResetArguments(given.arguments(from: 2))
            try await given.common.perform(
                reset.operation(on: given.name, brick, force: given.isForced))
            let action = arguments.dropFirst(2).filter { !$0.contains(":/") }.joined(separator: " ")
            let message = "reset-brick \(action) operation successful"
            return Reply(
                text: "volume reset-brick: success: \(message)\n", xml: [], message: message)
        },
        GlusterVerb(
            name: "volume rebalance",
            usage: "<VOLNAME> {{fix-layout start} | {start [force]|stop|status}}",
            summary: "rebalance operations", least: 2, title: "volume rebalance", run: rebalance),
    ]

    private static func removeBrick(
        _ arguments: [String], _ cluster: GlusterCluster
    ) async throws -> Reply? {
        let volume = try await cluster.volume(arguments[0])
        let action = arguments.last ?? ""
        let request = try API.volumeShrinkStatus(volume.id)
        guard action != "status" else {
            let status = try await cluster.rebalance(
                request.query("bricks", RemovalArguments.bricks(in: arguments)))
            return Reply(
                text: status.text(of: nil),
                xml: [XML("volRemoveBrick", [XML("task-id", status.id)] + status.glusterXML)])
        }
        let given = try GlusterArguments(
            arguments, cluster.call, required: ["<name>", "<bricks> ..."])
        switch try RemovalArguments(given.arguments(from: 1)).operation(on: given.name) {
        case .migration(let operation): try await given.run(operation)
        // Like gluster, this asks for confirmation before `force` (cli/src/cli-cmd-volume.c).
        case .removal(let operation): try await given.common.perform(operation)
        }
        guard action == "start" else {
            let name = action == "force" ? "commit force" : action
            let advice =
                action == "commit"
                ? "Check the removed bricks to ensure all files are migrated.\nIf files with data "
                    + "are found on the brick path, copy them via a gluster mount point before "
                    + "re-purposing the removed brick. \n" : ""
            return Reply(text: "volume remove-brick \(name): success\n\(advice)", xml: [])
        }
        let status = try await cluster.get(request)
        return Reply(
            text: "volume remove-brick start: success\nID: \(status.id)\n",
            xml: [XML("volRemoveBrick", [XML("task-id", status.id)])])
    }

    private static func rebalance(
        _ arguments: [String], _ cluster: GlusterCluster
    ) async throws -> Reply? {
        let volume = try await cluster.volume(arguments[0])
        let action = arguments.dropFirst().joined(separator: " ")
        // gf_cli_defrag_type of GlusterFS's rpc/xdr/src/cli1-xdr.x.
        let operation = [
            "start": 1, "stop": 2, "status": 3, "fix-layout start": 4, "start force": 5,
        ]
        let request = try API.rebalanceStatus(volume.id)
        func run() async throws {
            let given = try GlusterArguments(
                arguments, cluster.call, required: ["<name>", "<action> ..."])
            try await given.run(RebalanceAction(given.arguments(from: 1)).operation(on: given.name))
        }
        if ["status", "stop"].contains(action) {
            let known: RebalanceStatus?
            do { known = try await cluster.rebalance(request) } catch let error as GD2Error
                where error.code == .notFound
            { known = nil }
            guard let known, known.command != "remove-brick" else {
                throw Refusal("Rebalance not started for volume \(volume.name).")
            }
            // glusterd also accepts stop for a rebalance that has already finished.
            if action == "stop", !known.isOver { try await run() }
        } else {
            try await run()
        }
        let status = try await cluster.rebalance(request)
        let start = [XML("task-id", status.id), XML("op", operation[action] ?? 0)]
        guard !action.contains("start") else {
            return Reply(
                text: "volume rebalance: \(volume.name): success: Rebalance on \(volume.name) has "
                    + "been started successfully. Use rebalance status command to check status of "
                    + "the rebalance process.\nID: \(status.id)\n",
                xml: [XML("volRebalance", start)])
        }
        return Reply(
            text: status.text(of: "rebalance"),
            xml: [XML("volRebalance", start + status.glusterXML)])
    }
}

extension GlusterCluster {
    /// Returns the rebalance status, with node names as glusterd shows them.
    func rebalance(_ request: APIRequest<RebalanceStatus>) async throws -> RebalanceStatus {
        var status = try await get(request)
        let hosts = try await hosts()
        for index in status.nodes.indices {
            let node = status.nodes[index]
            status.nodes[index].name = hosts[node.peerID] ?? node.name
        }
        return status
    }
}

extension RebalanceStatus {
    /// Returns the `gf_defrag_status_t` value (GlusterFS's rpc/xdr/src/cli1-xdr.x) and its label.
    static func number(_ state: String, _ isLayout: Bool) -> (Int, String) {
        switch state {
        case running: isLayout ? (5, "fix-layout in progress") : (1, "in progress")
        case stopped: isLayout ? (6, "fix-layout stopped") : (2, "stopped")
        case completed: isLayout ? (7, "fix-layout completed") : (3, "completed")
        case failed: isLayout ? (8, "fix-layout failed") : (4, "failed")
        default: (0, "not started")
        }
    }

    private var isLayout: Bool { command == "fix-layout" }

    fileprivate var glusterXML: [XML] {
        let all = nodes.map { node in
            XML(
                "node",
                [XML("nodeName", node.name), XML("id", node.peerID)]
                    + Self.numbers([node], node.status, isLayout))
        }
        return [XML("nodeCount", nodes.count)] + all
            + [XML("aggregate", Self.numbers(nodes, state, isLayout))]
    }

    private static func numbers(
        _ nodes: [RebalanceNode], _ state: String, _ isLayout: Bool
    ) -> [XML] {
        let sum = { (part: KeyPath<RebalanceNode, String>) in
            nodes.reduce(UInt64(0)) { $0 + (UInt64($1[keyPath: part]) ?? 0) }
        }
        let (number, word) = number(state, isLayout)
        let longest = nodes.compactMap { Int($0.runSeconds) }.max() ?? 0
        return [
            XML("files", sum(\.files)), XML("size", sum(\.size)), XML("lookups", sum(\.lookups)),
            XML("failures", sum(\.failures)), XML("skipped", sum(\.skipped)),
            XML("status", number), XML("statusStr", word), XML("runtime", "\(longest).00"),
        ]
    }
}
