import ArgumentParser
import CLIClient
import GD2Error
import RESTAPI

struct UserSet: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "set", abstract: "Create a user, or change what one may do.",
        discussion: """
            Example:
              glustercli user set prometheus --role viewer
              glustercli user set ann --role operator --volume 'web-*' --volume logs
            A viewer reads. An operator also starts, stops, tunes and heals volumes. An admin \
            may do everything. The role and the volumes replace those that the user had.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Argument(help: "The user's name.", completion: .names(in: API.userList())) var name: String
    @Option(help: "viewer, operator or admin.", completion: .list(Role.allCases.map(\.rawValue)))
    var role: String
    @Option(
        help: ArgumentHelp(
            "Only for this volume; a final * stands for any rest. May be repeated.",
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
