import ArgumentParser
import CLIClient
import RESTAPI

struct UserTokenRevoke: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "revoke", abstract: "Revoke a token.",
        discussion: "Example: glustercli user token revoke ann 3f9a0c51d2e7")
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Argument(help: "The user's name.", completion: .names(in: API.userList())) var name: String
    @Argument(help: "The token, or its ID from glustercli user token list.") var id: String

    func run() async throws {
        try await running {
            try await common.apply(
                API.userTokenRevoke(name, id), change,
                outcome: id.hasPrefix("gd2_") ? "token revoked" : "token \(id) revoked")
        }
    }
}
