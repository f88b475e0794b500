import CLIClient
import FeatureAPI
import FeatureCommands
import GD2Error
import RESTAPI

extension GlusterVerb {
    /// The verbs that monitor and maintain bricks.
    static let watchVerbs: [GlusterVerb] = [
        GlusterStatus.verb, GlusterHeal.verb, profile, statedump, barrier, clearLocks,
        GlusterQuota.verb, GlusterQuota.inodeVerb, GlusterBitrot.verb,
    ]

    private static let statedump = GlusterVerb(
        name: "volume statedump",
        usage: "<VOLNAME> [[quotad] [all|mem|iobuf|callpool|priv|fd|inode|history]... "
            + "| [client <hostname:process-id>]]",
        summary: "perform statedump on bricks", least: 1, title: "volume statedump",
        namesVolume: false, operation: ("volStatedump", nil)
    ) { arguments, cluster in
        let given = try GlusterArguments(arguments, cluster.call)
        guard try await cluster.volume(given.name).state == .started else {
            throw Refusal("Volume \(given.name) is not in the started state")
        }
        let request = try StatedumpOperations.dump(given.name, parts: given.arguments(from: 1))
        let dumps = try await given.common.change(request).value
        try StatedumpOperations.requireBrickDump(in: dumps, of: given.name)
        return Reply(
            text: "volume statedump: success\n",
            xml: [XML("cliOp", "volStatedump"), XML("output", "Volume statedump successful")])
    }

    private static let barrier = GlusterVerb(
        name: "volume barrier", usage: "<VOLNAME> {enable|disable}",
        summary: "Barrier/unbarrier file operations on a volume", least: 2, failsUnderXML: true
    ) { arguments, cluster in
        let given = try GlusterArguments(
            arguments, cluster.call, required: ["<name>", "<action>"], most: 2)
        return try await Refusal.prefixing("volume barrier: command unsuccessful : ") {
            guard try await cluster.volume(given.name).state == .started else {
                throw Refusal("Volume \(given.name) is not started")
            }
            return try await given.showUnlessXML(
                .barrier(on: given.name, action: given.arguments[1], isExclusive: true), cluster)
        }
    }

    private static let clearLocks = GlusterVerb(
        name: "volume clear-locks",
        usage: "<VOLNAME> <path> kind {blocked|granted|all} "
            + "{inode [range]|entry [basename]|posix [range]}",
        summary: "Clear locks held on path", least: 2, failsUnderXML: true
    ) { arguments, cluster in
        let given = try GlusterArguments(
            arguments, cluster.call, required: ["<name>", "<path>", "<arguments> ..."])
        return try await Refusal.prefixing("Volume clear-locks unsuccessful\n") {
            guard try await cluster.volume(given.name).state == .started else {
                throw Refusal("Volume \(given.name) is not started")
            }
            return try await given.showUnlessXML(
                .clearLocks(
                    on: given.name, path: given.arguments[1], arguments: given.arguments(from: 2)),
                cluster)
        }
    }
}

extension GlusterArguments {
    /// glusterd has no XML for these operations. With `--xml`, gd2 prints only the result.
    fileprivate func showUnlessXML(_ operation: ReportOperation, _ cluster: GlusterCluster)
        async throws -> Reply?
    {
        guard cluster.call.isXML else { return try await show(operation) }
        try await run(operation)
        return Reply(text: "", xml: [])
    }
}

extension Refusal {
    /// Runs `body`, and puts `prefix` before the message of its error.
    static func prefixing(_ prefix: String, _ body: () async throws -> Reply?) async throws
        -> Reply?
    {
        do { return try await body() } catch {
            guard let message = (error as? Refusal)?.message ?? (error as? GD2Error)?.message else {
                throw error
            }
            throw Refusal(message, line: prefix + message)
        }
    }
}
