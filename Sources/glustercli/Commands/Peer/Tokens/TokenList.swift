import ArgumentParser
import CLIClient
import RESTAPI

struct TokenList: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "list", abstract: "List valid tokens.",
        discussion: "Example: glustercli peer token list")
    @OptionGroup var common: CommonOptions

    func run() async throws {
        try await running {
            let tokens = try await common.client.get(API.joinTokens())
            try render(tokens, as: common.output, names: tokens.map(\.id)) {
                PeerText.tokens(tokens)
            }
        }
    }
}
