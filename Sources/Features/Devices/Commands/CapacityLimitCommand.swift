import ArgumentParser
import CLIClient
import FeatureAPI
import RESTAPI

struct CapacityLimitCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "limit", abstract: "Manage capacity limits for groups of volumes.",
        discussion: """
            Example:
              glustercli device limit set 'web-*' --size 2T --count 50
              glustercli device limit list
            """,
        subcommands: [
            CapacityLimitSetCommand.self, CapacityLimitListCommand.self,
            CapacityLimitShowCommand.self,
            CapacityLimitDeleteCommand.self,
        ])
}

struct CapacityLimitSetCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "set", abstract: "Set a capacity limit for a volume name or pattern.",
        discussion: """
            Example: glustercli device limit set 'web-*' --size 2T --count 50
            The limit applies to all matching volumes together. Creating or expanding a volume \
            with --size fails if it would exceed the limit. The command replaces the whole \
            limit, so repeat --size or --count to keep its value.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Argument(help: "A volume name, or a name prefix followed by *, such as web-*.") var volumes:
        String
    @Option(help: "The maximum total size of the volumes.", transform: { try SizeArgument($0) })
    var size: SizeArgument?
    @Option(help: "The maximum number of volumes.") var count: Int?

    func run() async throws {
        try await running {
            let limit = CapacityLimit(volumes: volumes, size: size?.bytes, count: count)
            let all = try await common.client.get(API.capacityLimitList())
            let old = all.first { $0.volumes == volumes }
            var dropped: String?
            if let value = old?.size, size == nil { dropped = "--size \(value)" }
            if let value = old?.count, count == nil { dropped = "--count \(value)" }
            let operation = ChangeOperation(API.capacityLimitSet(body: limit))
            try await common.apply(
                operation.confirmingLosses(if: dropped != nil), change,
                outcome: "capacity limit set for \(volumes)")
            guard let dropped, !change.dryRun else { return }
            writeError(
                "warning: the omitted maximum was removed; to restore it, repeat the command "
                    + "with \(dropped)")
        }
    }
}

struct CapacityLimitListCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "list", abstract: "List capacity limits and current usage.",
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
        commandName: "delete", abstract: "Remove the capacity limit for a volume name or pattern.",
        discussion: "Example: glustercli device limit delete 'web-*'")
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Argument(help: "The volume name or pattern whose limit you want to remove.")
    var volumes: String

    func run() async throws {
        try await running {
            try await common.apply(
                API.capacityLimitDelete(volumes), change,
                outcome: "capacity limit deleted for \(volumes)")
        }
    }
}

struct CapacityLimitShowCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "show", abstract: "Show a capacity limit and its usage.",
        discussion: "Example: glustercli device limit show 'web-*'")
    @OptionGroup var common: CommonOptions
    @Argument(
        help: "The limit's pattern of volume names.",
        completion: .names(in: API.capacityLimitList(), field: "volumes")) var volumes: String

    func run() async throws {
        try await running {
            let all = try await common.client.get(API.capacityLimitList())
            try common.showItem("device limit", volumes, in: all) { $0.volumes }
        }
    }
}
