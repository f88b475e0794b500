import ArgumentParser
import CLIClient
import FeatureAPI
import GD2Error
import RESTAPI

struct BackupScheduleCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "schedule", abstract: "Back up on a schedule.",
        discussion: "Example: glustercli backup schedule set gv0 --every 1d --keep-daily 7",
        subcommands: [
            BackupScheduleSet.self, BackupScheduleList.self, BackupScheduleShow.self,
            BackupScheduleDelete.self,
        ])
}

struct BackupScheduleSet: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "set",
        abstract: "Create or replace the backup schedule of a volume or the configuration store.",
        discussion: """
            Example: glustercli backup schedule set gv0 --target offsite --every 1d --keep-daily 7 \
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
            "The time of the day's first backup, as HH:MM (default: 00:00). If you omit "
                + "this option, an extra backup also runs immediately."))
    var at: String?
    @OptionGroup var zone: TimeZoneOption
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
        schedule.timeZone = zone.timeZone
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
            zone.warnIfIgnored(stored: schedule.timeZone)
            for note in status.notes ?? [] { writeError("note: \(note)") }
            try render(status, as: common.output, names: [status.target]) {
                "\(subject.text) will be backed up to \(status.target) \(schedule.text)\n"
                    + (status.next.map { "the next backup is due at \($0)\n" } ?? "")
            }
        }
    }
}

struct BackupScheduleDelete: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "delete",
        abstract: "Stop backing up a volume or the configuration store to a target.",
        discussion: """
            Example: glustercli backup schedule delete gv0 --target offsite
            Existing backups are kept and no longer expire. Warnings about failed or overdue \
            backups to this target are cleared.
            """)

    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @OptionGroup var subject: BackupSubject
    @Option(help: "The backup target (required if there are several).", completion: .backupTargets)
    var target: String?

    func run() async throws {
        try await running {
            let target = try await common.backupTarget(self.target)
            let request = try API.backupScheduleDelete(target)
            try await common.apply(
                subject.volume.map { request.query("volume", $0) }
                    ?? request.query("store", "true"),
                change, outcome: "\(subject.text) will no longer be backed up to \(target)")
        }
    }
}

struct BackupScheduleList: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "list", abstract: "List schedules and their next backup times.",
        discussion: "Example: glustercli backup schedule list")
    @OptionGroup var common: CommonOptions
    @Argument(help: "List only this volume's schedules.", completion: .volumes) var volume: String?

    func run() async throws {
        try await running {
            let all = try await common.backupSchedules(of: volume)
            let rows = all.map { status -> [String] in
                let next = status.paused == true ? "paused" : status.next ?? "-"
                return [
                    status.volume ?? "(store)", status.target, next, status.schedule?.text ?? "-",
                ]
            }
            try render(all, as: common.output, names: all.map(\.subject)) {
                Table(headers: ["VOLUME", "TARGET", "NEXT", "SCHEDULE"], rows: rows).text
            }
        }
    }
}

struct BackupScheduleShow: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "show", abstract: "Show the schedules of a volume or the configuration store.",
        discussion: "Example: glustercli backup schedule show gv0")
    @OptionGroup var common: CommonOptions
    @OptionGroup var subject: BackupSubject

    func run() async throws {
        try await running {
            let all = try await common.backupSchedules(of: subject.volume)
                .filter { !subject.store || $0.volume == nil }
            guard !all.isEmpty else {
                throw GD2Error(.notFound, "\(subject.text) has no backup schedule")
            }
            try render(all, as: common.output, names: all.map(\.target)) {
                all.map(\.details).joined(separator: "\n")
            }
        }
    }
}

extension CommonOptions {
    fileprivate func backupSchedules(of volume: String?) async throws -> [BackupStatus] {
        let request = try volume.map { try API.volumeBackupStatus($0) } ?? API.backupStatusList()
        return try await client.get(request).filter { $0.schedule != nil }
    }
}

extension BackupSchedule {
    var text: String {
        let counts = (keep?.counts ?? []).map { "\($0.count) \($0.period)" }
        let time = at == nil && timeZone == nil ? "" : " at \(at ?? "00:00") \(timeZone ?? "UTC")"
        return "every \(every)\(time), keeping "
            + (counts.isEmpty ? "all" : counts.joined(separator: ", "))
            + (limit.map { ", at most \(bytes($0))/s" } ?? "")
    }
}
