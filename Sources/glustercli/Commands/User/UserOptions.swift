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

    /// The server resolves `keep-volumes`, because `existing` may be stale. Older servers ignore
    /// that field and use the list.
    func request(role: Role, existing: [UserInfo]) -> UserReq {
        var body = UserReq(role: role, volumes: volumes(existing: existing))
        if keepsVolumes { body.keepVolumes = true }
        return body
    }

    /// Creates or changes the user, and prints the result.
    func save() async throws {
        guard let known = Role(rawValue: role.lowercased()) else {
            throw GD2Error(
                .invalid,
                "unknown role \"\(role)\"; valid roles: viewer, operator, admin, provisioner")
        }
        var existing: [UserInfo] = []
        if keepsVolumes { existing = try await listUsers() }
        let body = request(role: known, existing: existing)
        let operation = ChangeOperation(try API.userSet(name, body: body)).confirmingLosses()
        guard let user = try await common.apply(operation, change)?.value else { return }
        try render(user, as: common.output, names: [user.name]) { UserList.table([user]) }
        if keepsVolumes, let kept = user.volumes {
            writeError(
                "note: user \(user.name) is still restricted to \(kept.joined(separator: ", ")); "
                    + "change this with --volume or --all-volumes")
        }
    }

    private var keepsVolumes: Bool { volume.isEmpty && !allVolumes }

    private func listUsers() async throws -> [UserInfo] {
        do { return try await common.client.get(API.userList()) } catch let error as GD2Error {
            var failure = error
            failure.message =
                "cannot read the volumes of user \(name): \(failure.message); "
                + "to set them instead, pass --volume or --all-volumes"
            throw failure
        }
    }
}
