/// The backups of one volume, or of the store, to one target.
public struct BackupStatus: Hashable, Sendable, Codable {
    /// Name of the volume. Absent for the store.
    public var volume: String?
    /// Name of the target.
    public var target: String
    /// Absent if backups are only started manually.
    public var schedule: BackupSchedule?
    /// When the next backup is due (RFC 3339, UTC). Absent without a schedule.
    public var next: String?
    /// True while the schedule waits for the volume to be started. Absent otherwise.
    public var paused: Bool?
    /// The newest complete backup. Absent if there is none.
    public var lastGood: BackupResult?
    /// The newest drill that passed. Absent if there is none.
    public var lastDrill: BackupResult?
    /// The backup, drill or prune whose latest run failed, at most one of each.
    public var failures: [BackupResult] = []
    /// ID of the job of the backup or drill that is running. Absent if there is none.
    public var job: String?
    /// Warnings, after a schedule was set.
    public var notes: [String]?

    public init(volume: String?, target: String) {
        self.volume = volume
        self.target = target
    }

    enum CodingKeys: String, CodingKey {
        case volume, target, schedule, next, paused, failures, job, notes
        case lastGood = "last-good"
        case lastDrill = "last-drill"
    }
}

/// How a backup, drill or prune ended.
public struct BackupResult: Hashable, Sendable, Codable {
    /// `backup`, `drill` or `prune`.
    public var operation: String
    /// When a good backup began to read; otherwise, when the run ended (RFC 3339, UTC).
    public var time: String
    /// Seconds since `time`.
    public var ageSeconds: Int64
    /// A summary, or the cause of the failure.
    public var text: String

    public init(operation: String, time: String, ageSeconds: Int64, text: String) {
        self.operation = operation
        self.time = time
        self.ageSeconds = ageSeconds
        self.text = text
    }

    enum CodingKeys: String, CodingKey {
        case operation, time, text
        case ageSeconds = "age-seconds"
    }
}

/// A request to create or replace a backup schedule.
public struct BackupScheduleReq: Hashable, Sendable, Codable {
    /// Name of the volume. Required unless `store` is true.
    public var volume: String?
    /// Back up the store, which contains the cluster's secrets, instead of a volume.
    public var store: Bool?
    /// Name of the target. Required if the cluster has several.
    public var target: String?
    /// When to back up, and what to keep.
    public var schedule: BackupSchedule

    public init(schedule: BackupSchedule) {
        self.schedule = schedule
    }
}

/// When backups and drills run, and which backups are kept.
public struct BackupSchedule: Hashable, Sendable, Codable {
    /// Interval, such as `6h`, `1d` or `1w`. It must divide a day evenly or be whole days.
    public var every: String
    /// Time of the day's first backup, as `HH:MM`. If absent, that is `00:00`, and one
    /// backup also starts immediately.
    public var at: String?
    /// IANA time zone of the schedule, such as `Europe/Berlin`. Absent for UTC.
    public var timeZone: String?
    /// Interval between drills, or `never`. Default `1w`.
    public var drillEvery: String?
    /// If absent or empty, all backups are kept.
    public var keep: BackupRetention?
    /// Bandwidth limit in bytes per second, at least 1024. The default is no limit.
    public var limit: UInt64?

    public init(every: String) {
        self.every = every
    }

    enum CodingKeys: String, CodingKey {
        case every, at, keep, limit
        case drillEvery = "drill-every"
        case timeZone = "time-zone"
    }
}

/// The complete backups to keep. A backup is kept if any field selects it. Periods are in UTC, and
/// those without a backup do not count.
public struct BackupRetention: Hashable, Sendable, Codable {
    /// Keep this many of the newest backups.
    public var last: Int?
    /// Keep the newest backup of each of this many hours.
    public var hourly: Int?
    /// Keep the newest backup of each of this many days.
    public var daily: Int?
    /// Keep the newest backup of each of this many weeks.
    public var weekly: Int?
    /// Keep the newest backup of each of this many months.
    public var monthly: Int?
    /// Keep the newest backup of each of this many years.
    public var yearly: Int?

    public init() {}

    /// The fields that are set, with their names.
    public var counts: [(period: String, count: Int)] {
        [
            ("last", last), ("hourly", hourly), ("daily", daily), ("weekly", weekly),
            ("monthly", monthly), ("yearly", yearly),
        ].compactMap { period, count in count.map { (period, $0) } }
    }
}
