import ArgumentParser
import CLIClient
import RESTAPI

struct MaintenanceCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "maintenance", abstract: "Stop the bricks of a node for a while.",
        discussion: """
            Example:
              glustercli peer maintenance enter h3 --check-only
              glustercli peer maintenance enter h3
              glustercli peer maintenance exit h3
            """, subcommands: [MaintenanceEnter.self, MaintenanceExit.self])
}

struct MaintenanceEnter: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "enter", abstract: "Stop all bricks of a node, and keep them stopped.",
        discussion: """
            Example:
              glustercli peer maintenance enter h3
            It is refused when clients could no longer write to a volume, when files still have to \
            be healed, or when the cluster would take no changes without the node. The bricks stay \
            stopped over reboots.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Flag(help: "Only tell whether the node can be stopped.") var checkOnly = false
    @Flag(name: [.customShort("f"), .long], help: "Stop it although clients may lose files.")
    var force = false
    @Argument(help: "The node's name, address or id.", completion: .peers) var peer: String

    func run() async throws {
        try await running {
            let request = try API.maintenanceEnter(peer).query("force", force ? "true" : nil)
            if checkOnly { return try await check(request) }
            guard let info = try await common.apply(request, change)?.value else { return }
            try render(info, as: common.output, names: [info.name]) {
                "\(info.name) is in maintenance; when it is back: glustercli peer maintenance exit "
                    + "\(info.name)\n"
            }
        }
    }
}

extension MaintenanceEnter {
    /// Succeeds when the node can be stopped.
    private func check(_ request: APIRequest<PeerInfo>) async throws {
        let info = try await common.client.dryRun(request)
        try render(info, as: common.output, names: info.changes.map(\.object)) {
            "\(peer) can be stopped, with \(info.changes.count) "
                + "\(info.changes.count == 1 ? "brick" : "bricks")\n"
        }
    }
}

struct MaintenanceExit: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "exit", abstract: "Start the bricks of a node again.",
        discussion: """
            Example:
              glustercli peer maintenance exit h3
            What clients wrote meanwhile is healed: see glustercli status before you stop another \
            node.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Argument(help: "The node's name, address or id.", completion: .peers) var peer: String

    func run() async throws {
        try await running {
            let request = try API.maintenanceExit(peer)
            guard let info = try await common.apply(request, change)?.value else { return }
            try render(info, as: common.output, names: [info.name]) {
                "\(info.name) is out of maintenance, and its bricks are being healed\n"
            }
        }
    }
}
