import ArgumentParser
import CLIClient
import RESTAPI

struct UserDelete: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "delete", abstract: "Delete a user and all their tokens.",
        discussion: "Example: glustercli user delete ann")
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Argument(help: "The user's name.", completion: .names(in: API.userList())) var name: String

    func run() async throws {
        try await running {
            try await common.apply(
                API.userDelete(name), change,
                confirming: "Delete user \(name)? Their tokens and certificates will stop working.",
                outcome: "user \(name) deleted")
        }
    }
}
