import CLIClient
import CLICommands
import GD2Error
import RESTAPI

/// The output follows `gf_cli_remove_brick_cbk` and `gf_cli3_remove_brick_status_cbk` in
/// GlusterFS's cli/src/cli-rpc-ops.c.
extension GlusterVerb {
    static let removeBrickVerb: GlusterVerb = GlusterVerb(
        name: "volume remove-brick",
        usage: "<VOLNAME> [replica <COUNT>] <BRICK> ... <start|stop|status|commit|force>",
        summary: "remove brick from volume <VOLNAME>", least: 2, namesVolume: false
    ) { arguments, cluster in
        do {
            return try await removeBrick(arguments, cluster)
        } catch let error where !(error is SyntaxRefusal) {
            throw removalRefusal(error, arguments)
        }
    }

    /// The prefix of an error names the action.
    static func removalRefusal(_ error: any Error, _ arguments: [String]) -> Refusal {
        var verb = removeBrickVerb
        verb.title = verb.name + (removalAction(in: arguments).map { " \($0)" } ?? "")
        var refusal = verb.refusal(error, arguments)
        refusal.xml = [XML("volRemoveBrick")]
        return refusal
    }

    /// Returns the action as gluster prints it.
    private static func removalAction(in arguments: [String]) -> String? {
        let actions = ["start", "stop", "status", "commit", "force"]
        let action = arguments.dropFirst().map { $0.lowercased() }.last { actions.contains($0) }
        return action == "force" ? "commit force" : action
    }

    private static func removeBrick(
        _ arguments: [String], _ cluster: GlusterCluster
    ) async throws -> Reply {
        let given = try GlusterArguments(
            arguments, cluster.call, required: ["<name>", "<bricks> ..."])
        let removal = try checkingBrickSyntax { try RemovalArguments(given.arguments(from: 1)) }
        let volume = try await cluster.volume(given.name)
        let anyRemoval = try API.volumeShrinkStatus(volume.id)
        let request = anyRemoval.query("bricks", RemovalArguments.bricks(in: arguments))
        func current() async throws -> RebalanceStatus? {
            if let status = try await cluster.migration(request) { return status }
            guard try await cluster.migration(anyRemoval) != nil else { return nil }
            // A removal exists, so this throws the error that names the unknown brick.
            return try await cluster.get(request)
        }
        func run() async throws {
            switch try removal.operation(on: volume.name) {
            case .migration(let operation): try await given.run(operation)
            // Like gluster, this asks for confirmation before `force` (cli/src/cli-cmd-volume.c).
            case .removal(let operation): _ = try await given.common.perform(operation)
            }
        }
        let action = removalAction(in: given.arguments) ?? ""
        var text = "volume remove-brick \(action): success\n"
        var fields: [XML] = []
        switch action {
        case "status", "stop":
            // A stopped removal has no status, so the status is read first.
            guard let status = try await current() else {
                throw Refusal("remove-brick not started for volume \(volume.name).")
            }
            if action == "stop" { try await run() }
            return removalReply(status, isStopped: action == "stop")
        case "start":
            try await run()
            let id = try await cluster.get(request).id
            text += "ID: \(id)\n"
            fields = [XML("task-id", id)]
        case "commit":
            guard try await current() != nil else {
                let brick = given.arguments.first { $0.contains(":/") } ?? ""
                throw Refusal(
                    "Brick \(brick) is not decommissioned. Use \"start\" to migrate its files, "
                        + "or \"force\" to remove it without migrating them")
            }
            try await run()
            text +=
                "Check the removed bricks to ensure all files are migrated.\nIf files with data "
                + "are found on the brick path, copy them via a gluster mount point before "
                + "re-purposing the removed brick. \n"
        default: try await run()
        }
        return Reply(
            text: text, xml: [XML("volRemoveBrick", fields)],
            message: "Remove Brick \(action) successful")
    }

    static func removalReply(_ status: RebalanceStatus, isStopped: Bool) -> Reply {
        let shown = isStopped ? status.afterStop : status
        let advice =
            "'remove-brick' process may be in the middle of a file migration.\nThe process will "
            + "be fully stopped once the migration of the file is complete.\nPlease check "
            + "remove-brick process for completion before doing any further brick related tasks "
            + "on the volume.\n"
        return Reply(
            text: shown.glusterTable + (isStopped ? advice : ""),
            xml: [XML("volRemoveBrick", [XML("task-id", shown.id)] + shown.glusterXML)])
    }
}
