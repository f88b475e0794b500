import CLIClient
import CLICommands
import GD2Error
import RESTAPI

/// The output follows `gf_cli_defrag_volume_cbk` in GlusterFS's cli/src/cli-rpc-ops.c.
extension GlusterVerb {
    static let rebalanceVerb: GlusterVerb = GlusterVerb(
        name: "volume rebalance",
        usage: "<VOLNAME> {{fix-layout start} | {start [force]|stop|status}}",
        summary: "rebalance operations", least: 2, failsUnderXML: true
    ) { arguments, cluster in
        do {
            return try await rebalance(arguments, cluster)
        } catch let error where !(error is SyntaxRefusal) {
            throw rebalanceRefusal(error, arguments, isXML: cluster.call.isXML)
        }
    }

    /// Under `--xml`, a failed start exits with status 0, but a failed stop or status exits with 1.
    static func rebalanceRefusal(_ error: any Error, _ arguments: [String], isXML: Bool) -> Refusal
    {
        var verb = rebalanceVerb
        verb.title = verb.name
        var refusal = verb.refusal(error, arguments)
        let rest = arguments.dropFirst().filter { !$0.hasPrefix("-") }
        if let action = try? RebalanceAction(rest), case .start = action {
            refusal.xml = [XML("volRebalance", [action.glusterOperation])]
            if isXML { refusal.status = 0 }
        } else {
            refusal.xml = [XML("cliOp", "volRebalance"), XML("output", refusal.message)]
        }
        return refusal
    }

    private static func rebalance(
        _ arguments: [String], _ cluster: GlusterCluster
    ) async throws -> Reply {
        let given = try GlusterArguments(
            arguments, cluster.call, required: ["<name>", "<action> ..."])
        let action = try checkingBrickSyntax { try RebalanceAction(given.arguments(from: 1)) }
        let volume = try await cluster.volume(given.name)
        let request = try API.rebalanceStatus(volume.id).query("include-reset", "true")
        let success = "volume rebalance: \(volume.name): success"
        func current() async throws -> RebalanceStatus {
            guard let status = try await cluster.migration(request), !status.isRemoval else {
                throw Refusal("Rebalance not started for volume \(volume.name).")
            }
            return status
        }
        switch action {
        case .start:
            try await given.run(action.operation(on: volume.name))
            let id = try await cluster.get(request).id
            return Reply(
                text: "\(success): Rebalance on \(volume.name) has been started successfully. Use "
                    + "rebalance status command to check status of the rebalance process.\n"
                    + "ID: \(id)\n",
                xml: [XML("volRebalance", [XML("task-id", id), action.glusterOperation])])
        case .stop, .wait:
            // glusterd also accepts stop for a rebalance that has already finished.
            let isOver = try await current().isOver
            if !isOver { try await given.run(action.operation(on: volume.name)) }
        case .status: break
        }
        let status = try await current()
        let advice =
            ": rebalance process may be in the middle of a file migration.\nThe process will be "
            + "fully stopped once the migration of the file is complete.\nPlease check rebalance "
            + "process for completion before doing any further brick related tasks on the "
            + "volume.\n"
        let ending = action == .stop ? advice : ""
        let fields = [XML("task-id", status.id), action.glusterOperation]
        return Reply(
            text: "\(status.glusterTable)\(success)\(ending)\n",
            xml: [XML("volRebalance", fields + status.glusterXML)])
    }
}

extension RebalanceAction {
    /// `gf_cli_defrag_type` of GlusterFS's rpc/xdr/src/cli1-xdr.x.
    fileprivate var glusterOperation: XML {
        switch self {
        case .start(let option): XML("op", option == "fix-layout" ? 4 : option == "force" ? 5 : 1)
        case .stop: XML("op", 2)
        case .status, .wait: XML("op", 3)
        }
    }
}
