import ArgumentParser
import CLIClient
import FeatureAPI
import RESTAPI

struct GatewayCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "gateway", abstract: "Manage gateways: floating IP addresses for NFS and SMB.",
        discussion: """
            Example:
              glustercli gateway create office --address 192.168.7.50/24 --nodes h1,h2,h3
              glustercli gateway show office
            """,
        subcommands: [
            GatewayCreate.self, GatewayList.self, GatewayShow.self, GatewaySet.self,
            GatewayMove.self, GatewayDelete.self,
        ])

    /// Splits lists such as `h1, h2,h3`.
    static func items(_ lists: [String]) -> [String] {
        lists.flatMap { $0.split { $0 == "," || $0.isWhitespace } }.map(String.init)
    }

    fileprivate static func apply(
        _ request: APIRequest<GatewayInfo>, _ verb: String, _ common: CommonOptions,
        _ change: ChangeOptions
    ) async throws {
        guard let info = try await common.apply(request, change)?.value else { return }
        try render(info, as: common.output, names: [info.name]) {
            "gateway \(info.name) \(verb); \(info.place)\n"
        }
        for node in info.nodes {
            if let problem = node.problem { writeError("warning: \(node.name): \(problem)") }
        }
    }
}

extension GatewayInfo {
    fileprivate var place: String {
        active.map { "\(address) is on \($0)" } ?? "\(address) is not active on any reachable node"
    }
}

struct GatewayCreate: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "create", abstract: "Create a gateway.",
        discussion: """
            Example: glustercli gateway create office --address 192.168.7.50/24 --nodes h1,h2,h3
            Creating the first gateway also enables the shared storage volume \
            (gluster_shared_storage), which requires at least three nodes in the cluster.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Argument(help: "The gateway's name.") var name: String
    @Option(
        help: "The floating IP address, as ADDRESS/PREFIX. Must be unused and in the nodes' subnet."
    )
    var address: String
    @Option(
        help: "The nodes that can hold the floating IP address, separated by commas.",
        completion: .peers)
    var nodes: String

    func run() async throws {
        try await running {
            let request = GatewayCreateReq(
                name: name, address: address, nodes: GatewayCommand.items([nodes]))
            try await GatewayCommand.apply(
                API.gatewayCreate(body: request), "created", common, change)
        }
    }
}

struct GatewayList: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "list", abstract: "List the gateways.",
        discussion: "Example: glustercli gateway list")
    @OptionGroup var common: CommonOptions

    func run() async throws {
        try await running {
            let all = try await common.client.get(API.gatewayList())
            try render(all, as: common.output, names: all.map(\.name)) {
                let rows = all.map { info in
                    let standby = info.nodes.filter { $0.state == .standby }.map(\.name)
                    return [
                        info.name, info.address, info.active ?? "-",
                        standby.isEmpty ? "-" : standby.joined(separator: ","),
                        "\(info.exports.count)",
                    ]
                }
                return Table(
                    headers: ["NAME", "ADDRESS", "ACTIVE", "STANDBY", "EXPORTS"], rows: rows
                )
                .text
            }
        }
    }
}

struct GatewayShow: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "show", abstract: "Show the state of a gateway on each of its nodes.",
        discussion: "Example: glustercli gateway show office")
    @OptionGroup var common: CommonOptions
    @Argument(help: "The gateway's name.", completion: .names(in: API.gatewayList()))
    var name: String

    func run() async throws {
        try await running {
            let info = try await common.client.get(API.gatewayGet(name))
            try render(info, as: common.output, names: [info.name]) {
                let rows = info.nodes.map { [$0.name, $0.state.rawValue, $0.problem ?? "-"] }
                let paused = (info.paused ?? []).map {
                    "export \($0) is paused until its volume is started\n"
                }
                return "\(info.place)\n\(paused.joined())\n"
                    + Table(headers: ["NODE", "STATE", "PROBLEM"], rows: rows).text
            }
        }
    }
}

struct GatewaySet: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "set", abstract: "Change the nodes of a gateway.",
        discussion: """
            Example: glustercli gateway set office --nodes h1,h2,h4
            Also run this command after a node's interface or address changes.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Argument(help: "The gateway's name.", completion: .names(in: API.gatewayList()))
    var name: String
    @Option(
        help: "The complete new list of nodes, in order of preference, separated by commas.",
        completion: .peers)
    var nodes: String

    func run() async throws {
        try await running {
            let request = GatewayEditReq(nodes: GatewayCommand.items([nodes]))
            try await GatewayCommand.apply(
                API.gatewayEdit(name, body: request), "changed", common, change)
        }
    }
}

struct GatewayMove: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "move", abstract: "Move a gateway's address to a standby node.",
        discussion: """
            Example: glustercli gateway move office h2
            Clients reconnect, as they do after a failover.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Argument(help: "The gateway's name.", completion: .names(in: API.gatewayList()))
    var name: String
    @Argument(help: "The node that takes over.", completion: .peers) var node: String

    func run() async throws {
        try await running {
            try await GatewayCommand.apply(
                API.gatewayMove(name, body: GatewayMoveReq(node: node)), "moved", common, change)
        }
    }
}

struct GatewayDelete: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "delete", abstract: "Delete a gateway that has no exports.",
        discussion: "Example: glustercli gateway delete office")
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Argument(help: "The gateway's name.", completion: .names(in: API.gatewayList()))
    var name: String

    func run() async throws {
        try await running {
            try await common.apply(
                API.gatewayDelete(name), change, outcome: "gateway \(name) deleted")
        }
    }
}
