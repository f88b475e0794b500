import ArgumentParser
import CLIClient
import FeatureAPI
import GD2Error
import Glibc
import RESTAPI

struct SMBUserCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "smb-user", abstract: "Manage the users of SMB shares.",
        discussion: """
            Example: glustercli smb-user create ann
            Passwords are read from the terminal, or from the first line of standard input.
            """,
        subcommands: [
            SMBUserCreate.self, SMBUserList.self, SMBUserShow.self, SMBUserSet.self,
            SMBUserPassword.self,
            SMBUserDelete.self,
        ])

    fileprivate static func apply(
        _ verb: String, _ common: CommonOptions, _ change: ChangeOptions,
        _ request: (_ password: String) throws -> APIRequest<SMBUserInfo>
    ) async throws {
        try common.refuseKey(
            because: "detecting retries would require storing a hash of the password")
        let request = try request(password())
        if change.dryRun { return try await common.plan(request) }
        let info = try await common.client.send(request).value
        try render(info, as: common.output, names: [info.name]) {
            "SMB user \(info.name) \(verb)\n"
        }
    }

    private static func password() throws(GD2Error) -> String {
        guard isatty(STDIN_FILENO) == 1 else {
            guard let line = try StandardStreams.secret() else {
                throw GD2Error(.invalid, "expected the password on standard input")
            }
            return line
        }
        let typed = ["Password: ", "Repeat the password: "].map { (prompt: String) in
            getpass(prompt).map { String(cString: $0) }
        }
        guard let password = typed[0], password == typed[1] else {
            throw GD2Error(.invalid, "the passwords do not match")
        }
        return password
    }
}

struct SMBUserCreate: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "create", abstract: "Create an SMB user on all gateways.",
        discussion: """
            Example: glustercli smb-user create ann --uid 1000 < password.txt
            No Unix account is created on the nodes.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Argument(help: "The login name.") var name: String
    @Option(help: "The numeric Unix user ID (default: a new ID above 200000).") var uid: Int?
    @Option(help: "The numeric Unix group ID (default: 200000).") var gid: Int?

    func run() async throws {
        try await running {
            try await SMBUserCommand.apply("created", common, change) { password in
                var request = SMBUserCreateReq(name: name, password: password)
                (request.uid, request.gid) = (uid, gid)
                return API.smbUserCreate(body: request)
            }
        }
    }
}

struct SMBUserList: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "list", abstract: "List the SMB users.",
        discussion: "Example: glustercli smb-user list")
    @OptionGroup var common: CommonOptions

    func run() async throws {
        try await running {
            let all = try await common.client.get(API.smbUserList())
            try render(all, as: common.output, names: all.map(\.name)) {
                let rows = all.map { user -> [String] in
                    let groups = user.groups?.map { "\($0)" }.joined(separator: ",")
                    return [user.name, "\(user.uid)", "\(user.gid)", groups ?? "-"]
                }
                return Table(headers: ["NAME", "UID", "GID", "GROUPS"], rows: rows).text
            }
        }
    }
}

struct SMBUserSet: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "set", abstract: "Change an SMB user's groups, and disconnect the user.",
        discussion: "Example: glustercli smb-user set ann --groups 3001,3002")
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Argument(help: "The login name.", completion: .names(in: API.smbUserList())) var name: String
    @Option(help: "All supplementary group IDs, separated by commas, or \"none\".")
    var groups: String

    func request() throws(GD2Error) -> SMBGroupsReq {
        let items = GatewayCommand.items([groups])
        let ids: [Int] = items.compactMap { Int($0) }
        guard groups == "none" || (!ids.isEmpty && ids.count == items.count) else {
            throw GD2Error(
                .invalid,
                "invalid groups \(groups.debugDescription): expected numeric group IDs, such as "
                    + "3001,3002, or none")
        }
        return SMBGroupsReq(groups: ids)
    }

    func run() async throws {
        try await running {
            let call = try API.smbUserGroups(name, body: request())
            guard let info = try await common.apply(call, change)?.value else { return }
            try render(info, as: common.output, names: [info.name]) {
                "SMB user \(info.name) changed\n"
            }
        }
    }
}

struct SMBUserPassword: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "password",
        abstract: "Change an SMB user's password, and disconnect the user.",
        discussion: "Example: glustercli smb-user password ann")
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Argument(help: "The login name.", completion: .names(in: API.smbUserList())) var name: String

    func run() async throws {
        try await running {
            try await SMBUserCommand.apply("has a new password", common, change) {
                try API.smbUserEdit(name, body: SMBPasswordReq(password: $0))
            }
        }
    }
}

struct SMBUserDelete: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "delete", abstract: "Delete and disconnect an SMB user.",
        discussion: "Example: glustercli smb-user delete ann")
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Argument(help: "The login name.", completion: .names(in: API.smbUserList())) var name: String

    func run() async throws {
        try await running {
            try await common.apply(
                API.smbUserDelete(name), change,
                confirming: "Delete SMB user \(name)? The user's files are kept.",
                outcome: "SMB user \(name) deleted")
        }
    }
}

struct SMBUserShow: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "show", abstract: "Show an SMB user.",
        discussion: "Example: glustercli smb-user show ann")
    @OptionGroup var common: CommonOptions
    @Argument(help: "The user's name.", completion: .names(in: API.smbUserList())) var name: String

    func run() async throws {
        try await running {
            let all = try await common.client.get(API.smbUserList())
            try common.showItem("smb-user", name, in: all) { $0.name }
        }
    }
}
