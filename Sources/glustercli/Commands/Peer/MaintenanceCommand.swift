import ArgumentParser
import CLIClient
import Formats
import RESTAPI

struct MaintenanceCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "maintenance", abstract: "Take a node's bricks offline for maintenance.",
        discussion: """
            Example:
              glustercli peer maintenance enter h3 --check-only
              glustercli peer maintenance enter h3
              glustercli peer maintenance exit h3
            """, subcommands: [MaintenanceEnter.self, MaintenanceExit.self])
}

struct MaintenanceEnter: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "enter", abstract: "Stop all bricks on a node until it exits maintenance.",
        discussion: """
            Example:
              glustercli peer maintenance enter h3
            The command fails if a volume would become unwritable, if files are waiting to heal, \
            or if the cluster would lose quorum without the node. The bricks stay stopped across \
            reboots.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Flag(help: "Only check whether the node can be stopped safely.") var checkOnly = false
    @Flag(
        name: [.customShort("f"), .long],
        help: "Stop the bricks even if clients may lose access to files.")
    var force = false
    @Argument(help: "The node's name, address or id.", completion: .peers) var peer: String

    func run() async throws {
        try await running {
            let request = try API.maintenanceEnter(peer).query("force", force ? "true" : nil)
            if checkOnly { return try await check(request) }
            let operation = ChangeOperation(request).confirmingLosses()
            guard let info = try await common.apply(operation, change)?.value else { return }
            try render(info, as: common.output, names: [info.name]) {
                "\(info.name) is in maintenance; when you are done, run glustercli peer "
                    + "maintenance exit \(info.name)\n"
            }
        }
    }
}

extension MaintenanceEnter {
    /// Succeeds when the node can be stopped.
    private func check(_ request: APIRequest<PeerInfo>) async throws {
        let info = try await common.client.dryRun(request)
        let bricks = info.changes.count { $0.effect == nil }
        let summary = "\(peer) can be stopped; \(bricks.counted("brick")) would go offline"
        try render(info, as: common.output, names: info.changes.map(\.object)) {
            ([summary] + info.consequences).joined(separator: "\n") + "\n"
        }
    }
}

struct MaintenanceExit: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "exit", abstract: "End maintenance and start the node's bricks.",
        discussion: """
            Example:
              glustercli peer maintenance exit h3
            The bricks then heal the writes that they missed. Check glustercli status before you \
            stop another node.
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
