import ArgumentParser
import CLIClient
import FeatureAPI
import GD2Error
import RESTAPI

struct BackupScheduleCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "schedule",
        abstract: "Create or replace the backup schedule of a volume or the configuration store.",
        discussion: """
            Example: glustercli backup schedule gv0 --target offsite --every 1d --keep-daily 7 \
            --keep-monthly 12
            Without --keep-* flags, all backups are kept. Otherwise, only the backups that \
            the flags select are kept: the volume's other backups in this target are deleted, \
            including manual backups. The last good backup is always kept. When you change a \
            schedule, repeat every --keep-* flag that should still apply.
            """)

    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @OptionGroup var subject: BackupSubject
    @Option(help: "The backup target (required if there are several).", completion: .backupTargets)
    var target: String?
    @Option(help: "The time between backups, such as 6h, 1d or 1w.") var every: String
    @Option(
        help: ArgumentHelp(
            "The time of the day's first backup, as HH:MM in UTC (default: 00:00). If you omit "
                + "this option, an extra backup also runs immediately."))
    var at: String?
    @Option(help: "The time between test restores, such as 30d, or \"never\" (default: 1w).")
    var drillEvery: String?
    @Option(help: "The number of most recent backups to keep.") var keepLast: Int?
    @Option(help: "Keep one backup per hour, for this many hours.") var keepHourly: Int?
    @Option(help: "Keep one backup per day, for this many days.") var keepDaily: Int?
    @Option(help: "Keep one backup per week, for this many weeks.") var keepWeekly: Int?
    @Option(help: "Keep one backup per month, for this many months.") var keepMonthly: Int?
    @Option(help: "Keep one backup per year, for this many years.") var keepYearly: Int?
    @OptionGroup var bandwidth: BackupLimitOption

    var request: BackupScheduleReq {
        var (schedule, keep) = (BackupSchedule(every: every), BackupRetention())
        (keep.last, keep.hourly, keep.daily) = (keepLast, keepHourly, keepDaily)
        (keep.weekly, keep.monthly, keep.yearly) = (keepWeekly, keepMonthly, keepYearly)
        (schedule.at, schedule.drillEvery) = (at, drillEvery)
        (schedule.keep, schedule.limit) = (keep, bandwidth.limit)
        var request = BackupScheduleReq(schedule: schedule)
        (request.volume, request.store, request.target) = (subject.volume, subject.store, target)
        return request
    }

    func run() async throws {
        try await running {
            let operation = ChangeOperation(
                API.backupScheduleSet(body: request),
                confirming: subject.store ? BackupCommand.storePrompt(target) : nil)
            let status = try await common.apply(operation.confirmingLosses(), change)?.value
            guard let status, let schedule = status.schedule else { return }
            for note in status.notes ?? [] { writeError("note: \(note)") }
            try render(status, as: common.output, names: [status.target]) {
                "\(subject.text) will be backed up to \(status.target) \(schedule.text)\n"
                    + (status.next.map { "the next backup is due at \($0)\n" } ?? "")
            }
        }
    }
}

struct BackupUnschedule: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "unschedule",
        abstract: "Stop backing up a volume or the configuration store to a target.",
        discussion: """
            Example: glustercli backup unschedule gv0 --target offsite
            Existing backups are kept and no longer expire. Warnings about failed or overdue \
            backups to this target are cleared.
            """)

    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @OptionGroup var subject: BackupSubject
    @Option(help: "The target.", completion: .backupTargets) var target: String

    func run() async throws {
        try await running {
            let request = try API.backupScheduleDelete(target)
            try await common.apply(
                subject.volume.map { request.query("volume", $0) }
                    ?? request.query("store", "true"),
                change, outcome: "\(subject.text) will no longer be backed up to \(target)")
        }
    }
}

extension BackupSchedule {
    var text: String {
        let counts = (keep?.counts ?? []).map { "\($0.count) \($0.period)" }
        return "every \(every)" + (at.map { " at \($0) UTC" } ?? "") + ", keeping "
            + (counts.isEmpty ? "all" : counts.joined(separator: ", "))
            + (limit.map { ", at most \(bytes($0))/s" } ?? "")
    }
}
