import ArgumentParser
import CLIClient
import FeatureAPI
import GD2Error
import RESTAPI

struct TrashCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "trash", abstract: "List, restore and delete bricks in the trash.",
        discussion: """
            Example:
              glustercli trash list
              glustercli trash restore gv1
            """,
        subcommands: [TrashList.self, TrashRestore.self, TrashEmpty.self, TrashRetention.self])
}

struct TrashList: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "list", abstract: "List the bricks in the trash.",
        discussion: "Example: glustercli trash list")
    @OptionGroup var common: CommonOptions

    func run() async throws {
        try await running {
            let trash = try await common.client.get(API.trashList())
            let rows: [[String]] = trash.bricks.map {
                let expires: Int64 = $0.expires ?? ($0.since + Int64(trash.keepSeconds))
                return [
                    $0.volume, $0.volumeID, $0.brick, bytes($0.size),
                    $0.volumeDeleted ? "volume deleted" : "brick removed",
                    TimeText.utc(expires),
                ]
            }
            try render(trash, as: common.output, names: trash.bricks.map(\.brick)) {
                Table(headers: ["VOLUME", "ID", "BRICK", "SIZE", "REASON", "EXPIRES"], rows: rows)
                    .text
            }
            for node in trash.unreachable {
                writeError("cannot list the trash on \(node): the node is not responding")
            }
        }
    }
}

struct TrashRestore: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "restore", abstract: "Restore a deleted volume and its files.",
        discussion: """
            Example:
              glustercli trash restore gv1
              glustercli trash restore gv1 --as gv1-old
            Schedules and geo-replication sessions are not restored.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Argument(help: "The volume's name or ID.") var name: String
    @Option(
        name: .customLong("as"),
        help: ArgumentHelp("Restore the volume under this name only.", valueName: "name"))
    var newName: String?

    func run() async throws {
        try await running {
            var request = AttachReq()
            request.newName = newName
            // An older gd2-rest would ignore the field, and restore the volume under its old name.
            if let newName, try await !common.hasSucceeded() {
                let plan = try await common.client.dryRun(API.volumeAttach(name, body: request))
                guard plan.changes.first?.object == "volume/\(newName)" else {
                    throw GD2Error(
                        .conflict,
                        "cannot restore volume \(name) as \(newName): gd2-rest is too old; "
                            + "upgrade all nodes first")
                }
            }
            let suffix = newName.map { " as \($0)" } ?? ""
            try await common.apply(
                API.volumeAttach(name, body: request), change,
                outcome: "volume \(name) restored\(suffix)")
        }
    }
}

struct TrashEmpty: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "empty", abstract: "Permanently delete the bricks in the trash.",
        discussion: "Example: glustercli trash empty gv1 --yes")
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Argument(help: "Delete only the bricks of the volume with this name or ID.") var name: String?

    func run() async throws {
        try await running {
            let what = name.map { "the bricks of \($0)" } ?? "all bricks"
            try await common.apply(
                API.trashEmpty(body: TrashEmptyReq(volume: name)), change,
                confirming: "Permanently delete \(what) from the trash, including their files?",
                outcome: "deleted \(what) from the trash")
        }
    }
}

struct TrashRetention: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "retention", abstract: "Set how long bricks stay in the trash.",
        discussion: """
            Example: glustercli trash retention 7d
            Bricks that gd2 created go to the trash when you remove or replace them, or delete \
            their volume. This is unrelated to the features.trash volume option.
            The default is 24h. The new duration also applies to bricks already in the trash. \
            Bricks are deleted earlier if their device runs low on space or is removed.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Argument(help: "A duration such as 30m, 48h or 7d, or 0 to delete bricks immediately.")
    var time: String

    func run() async throws {
        try await running {
            let config = TrashConfig(keepSeconds: try Self.seconds(time))
            let kept = TimeText.short(Int64(config.keepSeconds))
            try await common.apply(
                ChangeOperation(API.trashConfigure(body: config)).confirmingLosses(), change,
                outcome: "trash retention time set to \(kept)")
        }
    }

    /// Requires a unit, because 7 days that are read as 7 seconds would empty the trash.
    static func seconds(_ text: String) throws -> Int {
        if text == "0" { return 0 }
        try TimeText.requireUnit(text)
        return try TimeText.seconds(text)
    }
}
