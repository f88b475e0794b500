import ArgumentParser
import CLIClient
import RESTAPI

struct UserShow: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "show", abstract: "Show a user and its tokens.",
        discussion: "Example: glustercli user show ann")
    @OptionGroup var common: CommonOptions
    @Argument(help: "The user's name.", completion: .names(in: API.userList())) var name: String

    func run() async throws {
        try await running {
            let all = try await common.client.get(API.userList())
            try common.showItem("user", name, in: all) { $0.name }
        }
    }
}
