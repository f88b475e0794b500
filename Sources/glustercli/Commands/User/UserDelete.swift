import ArgumentParser
import CLIClient
import RESTAPI

struct UserDelete: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "delete", abstract: "Delete a user with all tokens.",
        discussion: "Example: glustercli user delete ann")
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Argument(help: "The user's name.", completion: .names(at: "/v1/users")) var name: String

    func run() async throws {
        try await running {
            if change.dryRun { return try await common.plan("DELETE", UserCommand.path(name), nil) }
            try common.confirm("Delete user \(name)? Its tokens and certificates stop working.")
            _ = try await common.change("DELETE", UserCommand.path(name), nil)
            if common.output == .table { try write("user \(name) deleted\n") }
        }
    }
}
