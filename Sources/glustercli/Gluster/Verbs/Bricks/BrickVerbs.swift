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
            namesVolume: false, operation: ("volAddBrick", nil), run: addBrick),
        removeBrickVerb,
        GlusterVerb(
            name: "volume replace-brick",
            usage: "<VOLNAME> <SOURCE-BRICK> <NEW-BRICK> {commit force}",
            summary: "replace-brick operations", least: 3, title: "volume replace-brick",
            namesVolume: false, run: replaceBrick),
        GlusterVerb(
            name: "volume reset-brick",
            usage: "<VOLNAME> <SOURCE-BRICK> {{start} | {<NEW-BRICK> commit}}",
            summary: "reset-brick operations", least: 3, title: "volume reset-brick",
            namesVolume: false, run: resetBrick),
        rebalanceVerb,
    ]

    /// Runs one of glustercli's parsers, and reports its error with the verb's usage.
    static func checkingBrickSyntax<Value>(_ parse: () throws -> Value) throws -> Value {
        do { return try parse() } catch let error as GD2Error {
            throw SyntaxRefusal(error.message)
        }
    }

    /// Parses the arguments of `add-brick` that follow the volume's name. Unlike glustercli,
    /// gluster counts the arbiter as a replica (cli/src/cli-cmd-parser.c).
    static func expansion(_ arguments: [String], force: Bool) throws -> VolExpandReq {
        let body = try VolExpandReq(arguments: arguments, force: force, flags: newBrickFlags)
        guard body.arbiter == nil || body.replica == 3 else {
            throw GD2Error(.invalid, "to add an arbiter, specify \"replica 3 arbiter 1\"")
        }
        return body
    }

    private static func addBrick(
        _ arguments: [String], _ cluster: GlusterCluster
    ) async throws -> Reply? {
        let given = try GlusterArguments(arguments, cluster.call, accepting: .force)
        let force = given.isForced || cluster.call.ignoresWarnings
        let body = try checkingBrickSyntax { try expansion(given.arguments(from: 1), force: force) }
        let volume = try await cluster.volume(given.name)
        try await cluster.namingHosts(in: arguments) {
            try await HealWait.retrying {
                _ = try await given.common.perform(
                    ChangeOperation(API.volumeExpand(volume.name, body: body)))
            }
        }
        return Reply(
            text: "volume add-brick: success\n", operation: "volAddBrick", "Add Brick successful")
    }

    private static func replaceBrick(
        _ arguments: [String], _ cluster: GlusterCluster
    ) async throws -> Reply? {
        let given = try GlusterArguments(
            arguments, cluster.call,
            required: ["<name>", "<old HOST:/PATH>", "<new HOST:/PATH>"], accepting: .force)
        let replacement = try checkingBrickSyntax {
            try BrickReplacement(
                old: given.arguments[1], new: given.arguments[2],
                arguments: given.arguments(from: 3), force: given.isForced)
        }
        let volume = try await cluster.volume(given.name)
        let body = replacement.body(flags: newBrickFlags)
        try await cluster.namingHosts(in: arguments) {
            _ = try await given.common.perform(
                ChangeOperation(API.replaceBrick(volume.name, body: body)))
        }
        let message = "replace-brick commit force operation successful"
        return Reply(text: "volume replace-brick: success: \(message)\n", xml: [], message: message)
    }

    private static func resetBrick(
        _ arguments: [String], _ cluster: GlusterCluster
    ) async throws -> Reply? {
        let given = try GlusterArguments(
            arguments, cluster.call, required: ["<name>", "<HOST:/PATH>", "<action> ..."],
            accepting: .force)
        let brick = try checkingBrickSyntax { try BrickSpec(validating: given.arguments[1]) }
        let reset = try checkingBrickSyntax { try ResetArguments(given.arguments(from: 2)) }
        let volume = try await cluster.volume(given.name)
        let action = given.arguments(from: 2).filter { !$0.contains(":/") }.joined(separator: " ")
        var flags = newBrickFlags
        if cluster.call.ignoresPartitionWarning { flags["allow-root-dir"] = true }
        let operation = try reset.operation(
            on: volume.name, brick, force: given.isForced, flags: flags)
        _ = try await given.common.perform(operation)
        let message = "reset-brick \(action) operation successful"
        return Reply(text: "volume reset-brick: success: \(message)\n", xml: [], message: message)
    }
}
