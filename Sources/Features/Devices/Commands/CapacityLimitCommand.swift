import ArgumentParser
import CLIClient
import FeatureAPI
import RESTAPI

struct CapacityLimitCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "limit", abstract: "Limit what groups of volumes may take of the devices.",
        discussion: """
            Example:
              glustercli device limit set 'web-*' --size 2T --count 50
              glustercli device limit list
            """,
        subcommands: [
            CapacityLimitSetCommand.self, CapacityLimitListCommand.self,
            CapacityLimitDeleteCommand.self,
        ])
}

struct CapacityLimitSetCommand: AsyncParsableCommand {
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
            try await common.apply(
                API.capacityLimitSet(body: limit), change,
                outcome: "volumes \(volumes) have a limit")
        }
    }
}

struct CapacityLimitListCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "list", abstract: "List limits, and what their volumes have.",
        discussion: "Example: glustercli device limit list")
    @OptionGroup var common: CommonOptions

    func run() async throws {
        try await running {
            let all = try await common.client.get(API.capacityLimitList())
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

struct CapacityLimitDeleteCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "delete", abstract: "Delete the limit of a group of volumes.",
        discussion: "Example: glustercli device limit delete 'web-*'")
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Argument(help: "As it was set.") var volumes: String

    func run() async throws {
        try await running {
            try await common.apply(
                API.capacityLimitDelete(volumes), change,
                outcome: "volumes \(volumes) have no limit")
        }
    }
}
