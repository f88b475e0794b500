import ArgumentParser
import CLIClient
import RESTAPI

struct PeerPair: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "pair",
        abstract: "Print a command that adds this node to an existing cluster.",
        discussion: """
            Example:
              glustercli peer pair
              glustercli peer pair --valid 10m
            Run peer pair on the new node, which must not be in a cluster or have volumes. Then \
            run the printed command on a node that is already in the cluster. That command \
            includes a pairing code that authorizes adding the new node.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Option(help: "How long the pairing code is valid, such as 90s, 30m or 1h.") var valid = "1h"

    func run() async throws {
        try await running {
            try common.refuseKey(because: "its output contains a secret that is shown only once")
            let request = API.pair(body: PairReq(validSeconds: try TimeText.seconds(valid)))
            if change.dryRun { return try await common.plan(request) }
            let pair = try await common.client.send(request).value
            try render(pair, as: common.output, names: [pair.code]) { pair.command + "\n" }
            guard common.output == .table else { return }
            writeError(
                "run the command above on a node that is already in the cluster; "
                    + "the pairing code expires at \(TimeText.utc(pair.expires))")
        }
    }
}
