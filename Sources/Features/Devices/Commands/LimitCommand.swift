import ArgumentParser
import CLIClient
import DevicesAPI

struct LimitCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "limit", abstract: "Limit what groups of volumes may take of the devices.",
        discussion: """
            Example:
              glustercli device limit set 'web-*' --size 2T --count 50
              glustercli device limit list
            """, subcommands: [LimitSet.self, LimitList.self, LimitDelete.self])

    static let path = "/v1/capacity-limits"
}

struct LimitSet: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "set", abstract: "Set the limit of a group of volumes.",
        discussion: """
            Example: glustercli device limit set 'web-*' --size 2T --count 50
            Volumes by size are refused, and don't grow, where the group would have more.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Argument(help: "As in roles: a name, or the beginning of names followed by *.") var volumes:
        String
    @Option(help: "What they may hold together.", transform: { try SizeArgument($0) }) var size:
        SizeArgument?
    @Option(help: "How many there may be.") var count: Int?

    func run() async throws {
        try await running {
            let limit = CapacityLimit(volumes: volumes, size: size?.bytes, count: count)
            if change.dryRun { return try await common.plan("POST", LimitCommand.path, limit) }
            _ = try await common.change("POST", LimitCommand.path, limit)
            if common.output == .table { try write("volumes \(volumes) have a limit\n") }
        }
    }
}

struct LimitList: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "list", abstract: "List limits, and what their volumes have.",
        discussion: "Example: glustercli device limit list")
    @OptionGroup var common: CommonOptions

    func run() async throws {
        try await running {
            let all = try await common.client.get(LimitCommand.path, as: [CapacityLimit].self)
            let rows = all.map {
                [
                    $0.volumes, bytes($0.usedSize ?? 0), $0.size.map(bytes) ?? "-",
                    "\($0.usedCount ?? 0)",
                    $0.count.map(String.init) ?? "-",
                ]
            }
            try render(all, as: common.output, names: all.map(\.volumes)) {
                Table(
                    headers: ["VOLUMES", "SIZE", "SIZE LIMIT", "COUNT", "COUNT LIMIT"], rows: rows
                ).text
            }
        }
    }
}

struct LimitDelete: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "delete", abstract: "Delete the limit of a group of volumes.",
        discussion: "Example: glustercli device limit delete 'web-*'")
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Argument(help: "As it was set.") var volumes: String

    func run() async throws {
        try await running {
            let path = "\(LimitCommand.path)/\(RoutePath.escaped(volumes))"
            if change.dryRun { return try await common.plan("DELETE", path, nil) }
            _ = try await common.change("DELETE", path, nil)
            if common.output == .table { try write("volumes \(volumes) have no limit\n") }
        }
    }
}
