import ArgumentParser
import CLIClient
import GD2Error
import RESTAPI

struct UserCreate: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "create", abstract: "Create a user.",
        discussion: """
            Example:
              glustercli user create prometheus --role viewer
              glustercli user create ann --role operator --volume 'web-*'
            A viewer can only read. An operator can also start, stop, tune and heal volumes. An \
            admin can do everything. The provisioner role is for Docker and Kubernetes plugins.
            """)
    @OptionGroup var user: UserOptions

    func run() async throws {
        try await running {
            let existing = try await user.common.client.get(API.userList())
            guard !existing.contains(where: { $0.name.lowercased() == user.name.lowercased() })
            else {
                throw GD2Error(
                    .conflict,
                    "cannot create user \(user.name): the user already exists; "
                        + "use glustercli user set to change its role")
            }
            try await user.save()
        }
    }
}
