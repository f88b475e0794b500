import ArgumentParser
import CLIClient
import FeatureAPI
import GD2Error
import RESTAPI

struct ExportCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "export", abstract: "Serve volumes and directories over NFS and SMB.",
        discussion: """
            Example:
              glustercli export create gv0 --gateway office --nfs --clients 192.168.7.0/24
              glustercli export create gv0/projects --gateway office --smb --name projects
            """,
        subcommands: [
            ExportCreate.self, ExportList.self, ExportShow.self, ExportSet.self, ExportDelete.self,
        ])

    fileprivate static func apply(
        _ request: APIRequest<ExportInfo>, _ verb: String, _ common: CommonOptions,
        _ change: ChangeOptions, _ flags: ExportFlags, edit: ExportOptions? = nil
    ) async throws {
        let operation = ChangeOperation(request).confirmingLosses(if: edit != nil)
        guard let info = try await common.apply(operation, change)?.value else { return }
        guard (edit?.nfs ?? info.nfs) == info.nfs, (edit?.smb ?? info.smb) == info.smb else {
            throw GD2Error(
                .conflict,
                "cannot change the protocols of export \(info.name): gd2-rest is too old, and "
                    + "applied only the other options; upgrade it and try again")
        }
        guard flags.reservedPort != true || info.options.reservedPort == true else {
            throw GD2Error(
                .conflict,
                "export \(info.name) was \(verb) without --reserved-port, because gd2-rest is too "
                    + "old; upgrade all nodes, then set the option with glustercli export set")
        }
        let state =
            info.paused == true
            ? "it is paused until volume \(info.volume) is started"
            : "clients can connect to \(info.places.joined(separator: " or "))"
        try render(info, as: common.output, names: [info.name]) {
            "export \(info.name) \(verb); \(state)\n"
        }
        for note in info.notes ?? [] { writeError("note: \(note)") }
    }
}

struct ExportFlags: ParsableArguments {
    @Option(help: "Allowed client addresses or subnets, separated by commas. Required for NFS.")
    var clients: [String] = []
    @Flag(inversion: .prefixedNo, help: "Make the export read-only.") var readOnly: Bool?
    @Flag(inversion: .prefixedNo, help: "NFS: treat root as an anonymous user.")
    var rootSquash: Bool?
    @Flag(
        inversion: .prefixedNo,
        help: "NFS: require a source port below 1024 (the default for new exports).")
    var reservedPort: Bool?
    @Flag(inversion: .prefixedNo, help: "SMB: allow access without a password.") var guest: Bool?
    @Option(help: "SMB: allow only these users, separated by commas (default: all SMB users).")
    var users: [String] = []
    @Flag(
        inversion: .prefixedNo,
        help: "SMB: show activated snapshots on the Previous Versions tab in Windows.")
    var previousVersions: Bool?

    var options: ExportOptions {
        var options = ExportOptions()
        options.clients = clients.isEmpty ? nil : GatewayCommand.items(clients)
        options.users = users.isEmpty ? nil : GatewayCommand.items(users)
        (options.readOnly, options.rootSquash) = (readOnly, rootSquash)
        (options.guest, options.previousVersions) = (guest, previousVersions)
        options.reservedPort = reservedPort
        return options
    }

    /// An unset shell variable must not open an export to everyone.
    func validate() throws {
        guard options.clients?.isEmpty != true, options.users?.isEmpty != true else {
            throw ValidationError("--clients and --users must not be empty")
        }
    }
}

struct ExportCreate: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "create", abstract: "Export a volume or a directory.",
        discussion: """
            Example: glustercli export create gv0 --gateway office --nfs --clients 192.168.7.0/24
            If you export a directory that does not exist, gd2 creates it.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Argument(help: "VOLUME or VOLUME/DIRECTORY.", completion: .volumes) var source: String
    @Option(help: "The gateway that serves the export.", completion: .names(in: API.gatewayList()))
    var gateway: String
    @Flag(help: "Serve NFS version 4.") var nfs = false
    @Flag(help: "Serve SMB version 3.") var smb = false
    @Option(help: "The name that clients use (default: the name of the directory or volume).")
    var name: String?
    @OptionGroup var flags: ExportFlags

    var request: ExportCreateReq {
        let bytes = source.utf8.drop { $0 == UInt8(ascii: "/") }
        let volume = bytes.prefix { $0 != UInt8(ascii: "/") }
        var request = ExportCreateReq(
            volume: String(decoding: volume, as: UTF8.self), gateway: gateway)
        request.path = "/" + String(decoding: bytes.dropFirst(volume.count + 1), as: UTF8.self)
        (request.name, request.nfs, request.smb, request.options) = (name, nfs, smb, flags.options)
        return request
    }

    func run() async throws {
        try await running {
            try await ExportCommand.apply(
                API.exportCreate(body: request), "created", common, change, flags)
        }
    }
}

struct ExportList: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "list", abstract: "List the exports.",
        discussion: "Example: glustercli export list")
    @OptionGroup var common: CommonOptions

    func run() async throws {
        try await running {
            let all = try await common.client.get(API.exportList())
            try render(all, as: common.output, names: all.map(\.name)) {
                Table(
                    headers: ["NAME", "DIRECTORY", "GATEWAY", "LOCATION", "CLIENTS", "OPTIONS"],
                    rows: all.map(\.row)
                ).text
            }
        }
    }
}

struct ExportSet: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "set", abstract: "Change the options or protocols of an export.",
        discussion: """
            Example: glustercli export set projects --read-only --users ann,bob
            Omitted options are unchanged. Changing an export disconnects its SMB clients.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Argument(help: "The export's name.", completion: .names(in: API.exportList())) var name: String
    @OptionGroup var flags: ExportFlags
    @Flag(inversion: .prefixedNo, help: "Serve NFS version 4.") var nfs: Bool?
    @Flag(inversion: .prefixedNo, help: "Serve SMB version 3.") var smb: Bool?
    @Flag(help: "SMB: allow all SMB users.") var allUsers = false
    @Flag(help: "SMB: allow clients from any address.") var allClients = false

    func run() async throws {
        try await running {
            var options = flags.options
            (options.nfs, options.smb) = (nfs, smb)
            guard !(allUsers && options.users != nil), !(allClients && options.clients != nil)
            else {
                throw GD2Error(
                    .invalid,
                    "cannot combine --all-users with --users, or --all-clients with --clients")
            }
            if allUsers { options.users = [] }
            if allClients { options.clients = [] }
            guard options != ExportOptions() else {
                throw GD2Error(.invalid, "nothing to change; specify an option such as --read-only")
            }
            try await ExportCommand.apply(
                API.exportEdit(name, body: options), "changed", common, change, flags, edit: options
            )
        }
    }
}

struct ExportDelete: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "delete", abstract: "Delete an export, but not its files.",
        discussion: "Example: glustercli export delete projects")
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Argument(help: "The export's name.", completion: .names(in: API.exportList())) var name: String

    func run() async throws {
        try await running {
            try await common.apply(
                API.exportDelete(name), change,
                confirming: "Delete export \(name)? Its clients lose access immediately.",
                outcome: "export \(name) deleted")
        }
    }
}

extension ExportInfo {
    fileprivate var places: [String] {
        let host = address.contains(":") ? "[\(address)]" : address
        return (nfs ? ["\(host):/\(name)"] : []) + (smb ? ["//\(host)/\(name)"] : [])
    }

    fileprivate var row: [String] {
        let (clients, users) = (options.clients ?? [], options.users ?? [])
        let settings: [(String, Bool?)] = [
            ("paused", paused),
            ("read-only", options.readOnly), ("root-squash", options.rootSquash),
            ("reserved-port", options.reservedPort),
            ("guest", options.guest), ("previous-versions", options.previousVersions),
            ("users=" + users.joined(separator: ","), !users.isEmpty),
        ]
        let flags = settings.filter { $1 == true }.map(\.0)
        return [
            name, volume + (path == "/" ? "" : path), gateway, places.joined(separator: " "),
            clients.isEmpty ? "any" : clients.joined(separator: ","),
            flags.isEmpty ? "-" : flags.joined(separator: " "),
        ]
    }
}

struct ExportShow: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "show", abstract: "Show an export.",
        discussion: "Example: glustercli export show gv0")
    @OptionGroup var common: CommonOptions
    @Argument(help: "The export's name.", completion: .names(in: API.exportList())) var name: String

    func run() async throws {
        try await running {
            let all = try await common.client.get(API.exportList())
            try common.showItem("export", name, in: all) { $0.name }
        }
    }
}
