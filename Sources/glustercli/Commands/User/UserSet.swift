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
            volumes. An admin has full access. The provisioner role is for Docker and Kubernetes \
            plugins. For an existing user, this command replaces both the role and the list of \
            allowed volumes.
            """)
    @OptionGroup var user: UserOptions

    func run() async throws {
        try await running { try await user.save() }
    }
}
