import ArgumentParser
import CLIClient
import RESTAPI

struct UserTokenShow: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "show", abstract: "Show a token, without its secret.",
        discussion: "Example: glustercli user token show ID")
    @OptionGroup var common: CommonOptions
    @Argument(help: "The token's ID.") var id: String

    func run() async throws {
        try await running {
            let all = try await common.client.get(API.userList()).flatMap(\.tokens)
            try common.showItem("user token", id, in: all) { $0.id }
        }
    }
}
