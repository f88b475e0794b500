import ArgumentParser
import CLIClient
import RESTAPI

struct UserList: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "list", abstract: "List users.",
        discussion: "Example: glustercli user list")
    @OptionGroup var common: CommonOptions

    func run() async throws {
        try await running {
            let users = try await common.client.get(API.userList())
            try render(users, as: common.output, names: users.map(\.name)) { Self.table(users) }
        }
    }

    static func table(_ users: [UserInfo]) -> String {
        Table(
            headers: ["NAME", "ROLE", "TOKENS", "VOLUMES"],
            rows: users.map {
                [
                    $0.name, $0.role.rawValue, "\($0.tokens.count)",
                    $0.volumes?.joined(separator: ", ") ?? "all",
                ]
            }
        ).text
    }
}
