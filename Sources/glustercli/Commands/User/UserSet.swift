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
            plugins. An existing user keeps their list of volumes, unless you replace it with \
            --volume or remove it with --all-volumes.
            """)
    @OptionGroup var user: UserOptions

    func run() async throws {
        try await running { try await user.save() }
    }
}
