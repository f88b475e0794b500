import ArgumentParser
import CLIClient
import RESTAPI

struct TokenShow: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "show", abstract: "Show a token, without its secret.",
        discussion: "Example: glustercli peer token show ID")
    @OptionGroup var common: CommonOptions
    @Argument(help: "The token's ID.", completion: .names(in: API.joinTokens(), field: "id"))
    var id: String

    func run() async throws {
        try await running {
            let all = try await common.client.get(API.joinTokens())
            try common.showItem("peer token", id, in: all) { $0.id }
        }
    }
}
