import ArgumentParser
import CLIClient
import GD2Error
import RESTAPI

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
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Argument(help: "The user's name.", completion: .names(in: API.userList())) var name: String
    @Option(help: "viewer, operator or admin.", completion: .list(Role.allCases.map(\.rawValue)))
    var role: String
    @Option(
        help: ArgumentHelp(
            "Limit access to this volume. A trailing * is a wildcard. Can be repeated.",
            valueName: "name")) var volume: [String] = []

    func run() async throws {
        try await running {
            guard let known = Role(rawValue: role.lowercased()) else {
                throw GD2Error(
                    .invalid, "unknown role \(role); valid roles: viewer, operator, admin")
            }
            let volumes = volume.flatMap { $0.split { $0 == "," || $0.isWhitespace } }.map(
                String.init)
            let body = UserReq(role: known, volumes: volume.isEmpty ? nil : volumes)
            let request = try API.userSet(name, body: body)
            guard let user = try await common.apply(request, change)?.value else { return }
            try render(user, as: common.output, names: [user.name]) { UserList.table([user]) }
        }
    }
}
