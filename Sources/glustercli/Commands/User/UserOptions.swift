import ArgumentParser
import CLIClient
import GD2Error
import RESTAPI

/// The arguments of `user create` and `user set`.
struct UserOptions: ParsableArguments {
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Argument(help: "The user's name.", completion: .names(in: API.userList())) var name: String
    @Option(
        help: "The user's role: viewer, operator, admin or provisioner.",
        completion: .list(Role.allCases.map(\.rawValue)))
    var role: String
    @Option(
        help: ArgumentHelp(
            "Restrict the user to this volume. A trailing * is a wildcard. Can be repeated.",
            valueName: "name")) var volume: [String] = []
    @Flag(help: "Apply the role to the whole cluster.") var allVolumes = false

    func validate() throws {
        guard volume.isEmpty || !allVolumes else {
            throw ValidationError("--volume and --all-volumes are mutually exclusive")
        }
    }

    /// Returns the user's volumes after the change, or nil for the whole cluster.
    func volumes(existing: [UserInfo]) -> [String]? {
        if allVolumes { return nil }
        if volume.isEmpty { return existing.first { $0.name == name.lowercased() }?.volumes }
        return volume.flatMap { $0.split { $0 == "," || $0.isWhitespace } }.map(String.init)
    }

    /// Creates or changes the user, and prints the result.
    func save() async throws {
        guard let known = Role(rawValue: role.lowercased()) else {
            throw GD2Error(
                .invalid,
                "unknown role \"\(role)\"; valid roles: viewer, operator, admin, provisioner")
        }
        var existing: [UserInfo] = []
        if volume.isEmpty, !allVolumes { existing = try await common.client.get(API.userList()) }
        let body = UserReq(role: known, volumes: volumes(existing: existing))
        let request = try API.userSet(name, body: body)
        guard let user = try await common.apply(request, change)?.value else { return }
        try render(user, as: common.output, names: [user.name]) { UserList.table([user]) }
    }
}
