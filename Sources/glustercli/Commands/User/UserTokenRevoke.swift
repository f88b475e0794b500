import ArgumentParser
import CLIClient
import RESTAPI

struct UserTokenRevoke: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "revoke", abstract: "Revoke a token.",
        discussion: "Example: glustercli user token revoke ann 3f9a0c51d2e7")
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Argument(help: "The user's name.", completion: .names(at: "/v1/users")) var name: String
    @Argument(help: "The token, or its ID from glustercli user token list.") var id: String

    func run() async throws {
        try await running {
            let path = UserCommand.path(name) + "/tokens/" + RoutePath.escaped(id)
            if change.dryRun { return try await common.plan("DELETE", path, nil) }
            _ = try await common.change("DELETE", path, nil)
            if common.output == .table {
                try write(id.hasPrefix("gd2_") ? "token revoked\n" : "token \(id) revoked\n")
            }
        }
    }
}
