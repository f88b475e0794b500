import ArgumentParser
import CLIClient
import FeatureAPI
import Formats
import GD2Error
import Glibc
import RESTAPI

struct BackupTargetCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "target", abstract: "Manage the repositories that hold backups.",
        discussion: "Example: glustercli backup target list",
        subcommands: [
            BackupTargetAdd.self, BackupTargetList.self, BackupTargetShow.self,
            BackupTargetSet.self,
            BackupTargetRemove.self,
        ])

    fileprivate static func apply(
        _ request: APIRequest<BackupTargetInfo>, _ verb: String, _ common: CommonOptions,
        _ change: ChangeOptions
    ) async throws {
        try common.refuseKey(
            because: "gd2 would save a hash of the request, which could be used to guess "
                + "the credentials")
        if change.dryRun { return try await common.plan(request) }
        let info = try await common.client.send(request).value
        try render(info, as: common.output, names: [info.name]) {
            "backup target \(info.name) \(verb)\n"
        }
        for note in info.notes ?? [] { writeError("note: \(note)") }
    }
}

struct BackupTargetFlags: ParsableArguments {
    private static let fileBytes = 65_536

    @Option(
        help: ArgumentHelp(
            "A file with the line RESTIC_PASSWORD=..., and for S3 also AWS_ACCESS_KEY_ID, "
                + "AWS_SECRET_ACCESS_KEY and optionally AWS_DEFAULT_REGION. Use - for stdin.",
            valueName: "file"), completion: .file())
    var credentials: String?
    @Option(
        help: ArgumentHelp(
            "For an SFTP target, the SSH private key. It must not have a passphrase.",
            valueName: "file"),
        completion: .file())
    var sshKey: String?
    @Option(
        help: ArgumentHelp(
            "For an S3 target, the CA certificate used to verify the server.", valueName: "file"),
        completion: .file())
    var serverCa: String?
    @Option(
        help: ArgumentHelp(
            "The nodes that can reach the target, separated by commas. Defaults to all nodes, "
                + "or to this node if the target is a directory."), completion: .peers)
    var nodes: String?

    func options() throws(GD2Error) -> BackupTargetOptions {
        var options = BackupTargetOptions()
        if let credentials {
            let file = try Self.read(credentials, "--credentials")
            options = try BackupTargetOptions(credentials: file.text)
            if file.hasByteOrderMark || !BackupTargetOptions.isShellReadable(credentials: file.text)
            {
                writeError(
                    "note: gd2 accepts the credentials file, but a shell cannot source it; "
                        + "to use it with restic directly, save it as NAME=VALUE lines "
                        + "without CRLF or a byte order mark")
            }
        }
        if let sshKey {
            options.secrets = options.secrets ?? BackupSecrets()
            options.secrets?.sshKey = try Self.read(sshKey, "--ssh-key").text
        }
        if let serverCa { options.caCertificates = try Self.read(serverCa, "--server-ca").text }
        options.nodes = nodes?.split { $0 == "," || $0.isWhitespace }.map(String.init)
        return options
    }

    /// Also reads a pipe. The error omits the path, in case the user passed a secret instead.
    private static func read(_ path: String, _ flag: String) throws(GD2Error) -> SecretText {
        func failure(_ cause: String) -> GD2Error {
            GD2Error(.invalid, "cannot read the \(flag) file: \(cause)")
        }
        guard let file = path == "-" ? fdopen(dup(STDIN_FILENO), "r") : fopen(path, "r") else {
            throw failure(String(cString: strerror(errno)))
        }
        defer { fclose(file) }
        var bytes = [UInt8](repeating: 0, count: fileBytes + 1)
        let count = fread(&bytes, 1, bytes.count, file)
        guard ferror(file) == 0 else { throw failure(String(cString: strerror(errno))) }
        guard count <= fileBytes else { throw failure("it is larger than 64 KiB") }
        guard let secret = SecretText(Array(bytes[..<count])) else {
            throw failure(SecretText.expectation)
        }
        return secret
    }
}

struct BackupTargetAdd: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "create",
        abstract: "Add a backup target, and create its restic repository if needed.",
        discussion: """
            Example:
              glustercli backup target create offsite s3:https://s3.example.net/gluster \
            --credentials FILE
              glustercli backup target create nas sftp:backup@nas:/srv/gluster --credentials FILE \
            --ssh-key KEY
              glustercli backup target create usb /mnt/usb/gluster --credentials FILE
            To specify an SSH port, use sftp://backup@nas:2222//srv/gluster. The server's host key \
            is saved, and must not change. If several nodes use a directory target, they must all \
            mount the same directory, for example over NFS.
            """)

    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Argument(help: "The target's name.") var name: String
    @Argument(
        help: "Where to store backups: s3:https://HOST/BUCKET, sftp:USER@HOST:/PATH or /PATH.")
    var url: String
    @OptionGroup var flags: BackupTargetFlags
    @Flag(help: "Allow the target to be a directory on the root file system.")
    var allowRootDir = false

    func run() async throws {
        try await running {
            guard flags.credentials != nil else {
                throw GD2Error(
                    .invalid, "pass --credentials with a file that has the line RESTIC_PASSWORD=..."
                )
            }
            var request = BackupTargetAddReq(name: name, url: url, options: try flags.options())
            request.allowRootDir = allowRootDir
            try await BackupTargetCommand.apply(
                API.backupTargetAdd(body: request), "added", common, change)
        }
    }
}

struct BackupTargetList: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "list", abstract: "List the targets.",
        discussion: "Example: glustercli backup target list")

    @OptionGroup var common: CommonOptions

    func run() async throws {
        try await running {
            let all = try await common.client.get(API.backupTargetList())
            try render(all, as: common.output, names: all.map(\.name)) {
                let rows = all.map {
                    [$0.name, $0.url, $0.nodes.isEmpty ? "all" : $0.nodes.joined(separator: ",")]
                }
                return Table(headers: ["NAME", "URL", "NODES"], rows: rows).text
            }
        }
    }
}

struct BackupTargetSet: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "set", abstract: "Change the credentials or the nodes of a target.",
        discussion: """
            Example: glustercli backup target set offsite --credentials FILE
            Omitted values are unchanged. This command does not change the repository's password. \
            To use a new password, first add it to the repository with restic key add.
            """)

    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Argument(help: "The target's name.", completion: .backupTargets) var name: String
    @OptionGroup var flags: BackupTargetFlags
    @Flag(help: "For an SFTP target, accept the server's new SSH host key.")
    var newHostKey = false

    func run() async throws {
        try await running {
            var options = try flags.options()
            guard options != BackupTargetOptions() || newHostKey else {
                throw GD2Error(
                    .invalid, "nothing to change; specify a flag such as --credentials or --nodes")
            }
            options.newHostKey = newHostKey
            try await BackupTargetCommand.apply(
                API.backupTargetEdit(name, body: options), "changed", common, change)
        }
    }
}

struct BackupTargetRemove: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "delete", abstract: "Remove a target, but not its backups.",
        discussion: "Example: glustercli backup target delete offsite")

    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Argument(help: "The target's name.", completion: .backupTargets) var name: String

    func run() async throws {
        try await running {
            try await common.apply(
                API.backupTargetRemove(name), change,
                confirming: "Remove backup target \(name)? Its backups are kept, but gd2 deletes "
                    + "its copy of the repository password, which you need to read them.",
                outcome: "backup target \(name) removed")
        }
    }
}

struct BackupTargetShow: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "show", abstract: "Show a target, without its secrets.",
        discussion: "Example: glustercli backup target show offsite")
    @OptionGroup var common: CommonOptions
    @Argument(help: "The target's name.", completion: .names(in: API.backupTargetList())) var name:
        String

    func run() async throws {
        try await running {
            let all = try await common.client.get(API.backupTargetList())
            try common.showItem("backup target", name.lowercased(), in: all) { $0.name }
        }
    }
}
