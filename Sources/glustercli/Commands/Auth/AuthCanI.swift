import ArgumentParser
import CLIClient
import GD2Error
import RESTAPI

struct AuthCanI: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "can-i",
        abstract: "Check whether you may run a command, or list your permissions.",
        discussion: """
            Example:
              glustercli auth can-i
              glustercli auth can-i volume stop gv0
              glustercli auth can-i QuotaLimit gv0 --as ann
            The exit status is 0 if the action is allowed and 4 if it is not.
            """)
    @OptionGroup var common: CommonOptions
    @Option(
        name: .customLong("as"),
        help: ArgumentHelp("Check another user's permissions.", valueName: "name"))
    var other: String?
    @Argument(
        help: ArgumentHelp(
            "The command or API operation to check, optionally followed by a volume.",
            valueName: "action"))
    var arguments: [String] = []

    /// Commands whose routes have other names.
    private static let routes = [
        "volumeset": "VolumeOptions", "volumeget": "VolumeOptionsGet",
        "volumeaddbrick": "VolumeExpand", "volumeremovebrick": "VolumeShrink",
        "volumereplacebrick": "ReplaceBrick", "volumeheal": "SelfHeal", "volumequota": "QuotaLimit",
        "volumerebalance": "RebalanceStart", "peeradd": "AddPeer", "peerremove": "DeletePeer",
        "peeredit": "EditPeer", "peerlist": "GetPeers", "history": "AuditList",
    ]

    func run() async throws {
        try await running {
            let all = try await permissions(volume: nil)
            if arguments.isEmpty { return try list(all) }
            var found = Self.action(arguments, in: all)
            if found == nil {
                found = Self.action(
                    arguments.dropLast(), in: try await permissions(volume: arguments.last))
            }
            guard let found else {
                throw GD2Error(
                    .invalid,
                    "unknown action \"\(arguments.joined(separator: " "))\"; run glustercli auth "
                        + "can-i to list all actions"
                )
            }
            try render(found, as: common.output, names: [found.allowed ? "yes" : "no"]) {
                found.reason.map { "no: \($0)\n" } ?? "yes\n"
            }
            if !found.allowed { throw ExitCode(ExitStatus.notAllowed.rawValue) }
        }
    }

    private func permissions(volume: String?) async throws -> PermissionsInfo {
        try await common.client.get(API.permissions().query("user", other).query("volume", volume))
    }

    private func list(_ info: PermissionsInfo) throws {
        try render(info, as: common.output, names: info.actions.filter(\.allowed).map(\.name)) {
            let scope = info.volumes?.joined(separator: ", ") ?? "the cluster"
            return "\(info.user) has the \(info.role.rawValue) role for \(scope)\n"
                + Table(
                    headers: ["ACTION", "ALLOWED"],
                    rows: info.actions.map { [$0.name, $0.allowed ? "yes" : "no"] }
                ).text
        }
    }

    private static func action(_ arguments: [String], in info: PermissionsInfo) -> PermissionsInfo
        .Action?
    {
        let typed = arguments.joined().lowercased().filter { $0 != "-" && $0 != " " }
        return info.actions.first { $0.name.lowercased() == typed || $0.name == routes[typed] }
    }
}
