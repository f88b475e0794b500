import ArgumentParser
import CLIClient

struct UserSet: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "set", abstract: "Create a user, or change a user's permissions.",
        discussion: """
            Example:
              glustercli user set prometheus --role viewer
              glustercli user set ann --role operator --volume 'web-*' --volume logs
            A viewer has read-only access. An operator can also start, stop, tune and heal \
            volumes. An admin has full access. This replaces the user's current role and volumes.
            """)
    @OptionGroup var user: UserOptions

    func run() async throws {
        try await running { try await user.save() }
    }
}
