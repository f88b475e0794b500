import ArgumentParser
import CLIClient
import RESTAPI

struct TokenCreate: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "create",
        abstract: "Create a token and print the join command to run on the new node.",
        discussion: """
            Example:
              glustercli peer token create
              glustercli peer token create --valid 30m --uses 5
            The token is only shown once. Anyone who has it can add a node to the cluster, so \
            treat it like a password.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Option(help: "How long the token is valid, such as 90s, 30m, 1h or 7d.") var valid = "1h"
    @Option(help: "How many nodes can join with the token.") var uses = 1

    func run() async throws {
        try await running {
            try common.refuseKey(because: "its output contains a secret that is shown only once")
            let request = API.joinTokenCreate(
                body: TokenCreateReq(validSeconds: try TimeText.seconds(valid), uses: uses))
            if change.dryRun { return try await common.plan(request) }
            let made = try await common.client.send(request).value
            try writing(
                orElse:
                    "token \(made.info.id) was created but could not be shown; "
                    + "revoke it with glustercli peer token revoke \(made.info.id)"
            ) {
                try render(made, as: common.output, names: [made.token]) {
                    made.command + "\n"
                }
            }
            guard common.output == .table else { return }
            let nodes = made.info.usesLeft == 1 ? "one node" : "\(made.info.usesLeft) nodes"
            writeError(
                "run the command above as root on the new node "
                    + "before \(TimeText.utc(made.info.expires)); \(nodes) can join with this token"
            )
        }
    }
}
