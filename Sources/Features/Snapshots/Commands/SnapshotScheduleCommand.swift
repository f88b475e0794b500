import ArgumentParser
import CLIClient
import FeatureAPI
import RESTAPI

struct SnapshotScheduleCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "schedule", abstract: "Take snapshots on a schedule.",
        discussion: """
            Example:
              glustercli snapshot schedule set nightly gv0 --every 1d --at 02:30 --keep 7
              glustercli snapshot schedule list
            """,
        subcommands: [
            ScheduleSetCommand.self, ScheduleListCommand.self, ScheduleShowCommand.self,
            ScheduleDeleteCommand.self,
        ])
}

struct ScheduleSetCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "set", abstract: "Create or change a schedule.",
        discussion: """
            Example:
              glustercli snapshot schedule set hourly gv0 --every 1h --keep 24
              glustercli snapshot schedule set nightly gv0 --every 1d --at 02:30 --keep 7
              glustercli snapshot schedule set weekly gv0 --every 1w --keep 4 --time-zone Asia/Tokyo
            Weeks begin on Sunday. Each snapshot is named after the schedule \
            and the UTC time when it was due. Snapshots beyond the --keep limit are deleted, \
            oldest first.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Argument(help: "The schedule's name.") var name: String
    @Argument(help: "The volume's name.", completion: .volumes) var volume: String
    @Option(help: "The interval between snapshots, such as 15m, 6h, 1d or 1w.") var every: String
    @Option(help: "The time of the day's first snapshot, as HH:MM. Defaults to 00:00.")
    var at: String?
    @OptionGroup var zone: TimeZoneOption
    @Option(help: "The number of snapshots to keep.") var keep: Int

    func run() async throws {
        try await running {
            var spec = SnapSchedule(volume: volume, name: name, every: every, at: at, keep: keep)
            spec.timeZone = zone.timeZone
            let operation = ChangeOperation(API.snapshotScheduleSet(body: spec)).confirmingLosses()
            guard let made = try await common.apply(operation, change)?.value else { return }
            zone.warnIfIgnored(stored: made.timeZone)
            try common.printOutcome(
                "schedule \(name) set for volume \(volume): every \(made.every), "
                    + "keeping \(made.keep); next snapshot at \(made.next ?? "")")
        }
    }
}

struct ScheduleListCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "list", abstract: "List schedules and their next snapshot times.",
        discussion: "Example: glustercli snapshot schedule list gv0")
    @OptionGroup var common: CommonOptions
    @Argument(help: "List only this volume's schedules.", completion: .volumes) var volume: String?

    func run() async throws {
        try await running {
            let all = try await common.client.get(
                API.snapshotScheduleList().query("volume", volume))
            try render(all, as: common.output, names: all.map(\.name)) {
                SnapshotText.table(all)
            }
        }
    }
}

struct ScheduleDeleteCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "delete", abstract: "Delete a schedule, but keep its snapshots.",
        discussion: "Example: glustercli snapshot schedule delete nightly gv0")
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Argument(help: "The schedule's name, or \"all\".") var name: String
    @Argument(help: "The volume's name.", completion: .volumes) var volume: String

    func run() async throws {
        try await running {
            try await common.apply(
                API.snapshotScheduleDelete(volume, name), change,
                outcome: name == "all"
                    ? "all schedules of volume \(volume) deleted; their snapshots were kept"
                    : "schedule \(name) of volume \(volume) deleted; its snapshots were kept")
        }
    }
}

struct ScheduleShowCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "show", abstract: "Show a schedule.",
        discussion: "Example: glustercli snapshot schedule show nightly")
    @OptionGroup var common: CommonOptions
    @Argument(help: "The schedule's name.", completion: .names(in: API.snapshotScheduleList()))
    var name: String

    func run() async throws {
        try await running {
            let all = try await common.client.get(API.snapshotScheduleList())
            try common.showItem("snapshot schedule", name, in: all) { $0.name }
        }
    }
}
