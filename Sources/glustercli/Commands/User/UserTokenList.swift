import ArgumentParser
import CLIClient
import RESTAPI

struct UserTokenList: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "list", abstract: "List the tokens of all users.",
        discussion: "Example: glustercli user token list")
    @OptionGroup var common: CommonOptions

    func run() async throws {
        try await running {
            let tokens = try await common.client.get(API.userList()).flatMap(\.tokens)
            try render(tokens, as: common.output, names: tokens.map(\.id)) {
                Table(
                    headers: ["USER", "ID", "CREATED", "EXPIRES", "NOTE"],
                    rows: tokens.map {
                        [
                            $0.user, $0.id, TimeText.utc($0.created),
                            $0.expires.map(TimeText.utc) ?? "never", $0.note?.onOneLine ?? "",
                        ]
                    }
                ).text
            }
        }
    }
}
