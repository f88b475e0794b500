import ArgumentParser
import CLIClient
import RESTAPI

struct UserTokenCreate: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "create", abstract: "Create a token for a user and print it.",
        discussion: """
            Example:
              glustercli user token create ann --valid 30d --description laptop
            The token is only shown once. Treat it like a password.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Argument(help: "The user's name.", completion: .names(in: API.userList())) var name: String
    @Option(help: "How long the token is valid, such as 12h or 90d. By default, it never expires.")
    var valid: String?
    @Option(help: "The token's purpose.") var description: String?

    func run() async throws {
        try await running {
            try common.refuseKey(because: "its output contains a secret that is shown only once")
            let body = UserTokenReq(
                validSeconds: try valid.map(TimeText.seconds), note: description)
            let request = try API.userTokenCreate(name, body: body)
            if change.dryRun { return try await common.plan(request) }
            let made = try await common.client.send(request).value
            let token = made.token ?? ""
            try writing(
                orElse: "revoke the new token with glustercli user token revoke \(name) \(made.id)"
            ) {
                try render(made, as: common.output, names: [token]) { token + "\n" }
            }
            if let expires = made.expires, common.output == .table {
                writeError("the token expires at \(TimeText.utc(expires))")
            }
        }
    }
}
