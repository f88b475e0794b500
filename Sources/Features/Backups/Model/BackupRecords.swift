package import Feature
package import FeatureAPI
package import GD2Error
package import GlusterModel

/// A record in the feature's settings, at `KIND/KEY`. Each kind is read on its own, so most readers
/// never see a target's secrets.
package protocol BackupRecord: Hashable, Sendable, Codable {
    static var kind: String { get }
    var key: String { get }
}

extension BackupRecord {
    package static var table: RecordTable<Self> { RecordTable("\(Feature.backups.name)/\(kind)") }

    package static func all(_ core: any VolumeCore) async throws(GD2Error) -> [String: Self] {
        try await table.all(core)
    }

    package static func all(_ node: any NodeTools) async throws(GD2Error) -> [String: Self] {
        try table.decode(await node.settings(table.name))
    }
}

/// A repository, and how to reach it.
package struct BackupTarget: BackupRecord {
    package static let kind = "target"

    package var name: String
    package var url: String
    package var secrets = BackupSecrets()
    package var region: String?
    package var caCertificates: String?
    /// The SFTP server's lines in known_hosts.
    package var hostKeys: String?
    /// The ID in the repository's configuration.
    package var repository = ""
    /// If empty, any node can reach the target.
    package var nodes: [PeerID] = []
    /// The ``BackupRun/worker`` names whose locks may still be in the repository.
    package var deadWorkers: [String] = []
    /// Since when backups may have expired. All times are Unix times.
    package var pruneDueSeconds: Int64?
    package var pruneFailure: BackupOutcome?
    /// When space was last freed, and when the repository last passed a check.
    package var freedSeconds: Int64?
    package var checkedSeconds: Int64?
    /// The part that passed last. If an older version drops these two, a new round of checks
    /// starts.
    package var checkedPart: RepositoryPart?
    package var damage: RepositoryDamage?

    package init(name: String, url: String) { (self.name, self.url) = (name, url) }

    package var key: String { name }
}

/// The schedule and the latest results of one volume, or of the store, with one target.
package struct BackupPlan: BackupRecord {
    package struct Schedule: Hashable, Sendable, Codable {
        /// Normalized, for display.
        package var spec: BackupSchedule
        package var intervalSeconds: Int64
        package var drillIntervalSeconds: Int64?
        /// When the first backup was due.
        package var sinceSeconds: Int64
        /// When a user last changed or confirmed the retention. Nil if an older version stored it.
        package var confirmedSeconds: Int64?
        /// The retention of later backups, if it keeps some that this one would delete.
        package var newerKeep: BackupRetention?
        /// The POSIX rule of the time zone, for nodes on which the zone is not installed.
        package var zoneRule: String?

        package init(
            spec: BackupSchedule, intervalSeconds: Int64, drillIntervalSeconds: Int64?,
            sinceSeconds: Int64
        ) {
            (self.spec, self.intervalSeconds) = (spec, intervalSeconds)
            (self.drillIntervalSeconds, self.sinceSeconds) = (drillIntervalSeconds, sinceSeconds)
        }
    }

    package static let kind = "plan"

    /// Nil for the store.
    package var volume: VolumeID?
    package var target: String
    package var schedule: Schedule?
    package var good: GoodBackup?
    package var goodText = ""
    /// When the first good backup was made, from which the first drill is overdue.
    package var firstGoodSeconds: Int64?
    /// The last drill that passed.
    package var drill: BackupOutcome?
    /// Each is cleared by the next success.
    package var backupFailure: BackupOutcome?
    package var drillFailure: BackupOutcome?
    package var omission: BackupOmission?
    /// When the last backup and the last drill were started, whatever their result.
    package var startedSeconds: Int64?
    package var drillStartedSeconds: Int64?
    /// Whether the scheduler last found the volume stopped, and when it found it started again.
    /// They only delay a finding, so an older version may drop them.
    package var isPaused: Bool?
    package var resumedSeconds: Int64?
    /// The highest totals among the last complete backup and the doubtful ones after it.
    package var baseline: BackupTotals?
    /// When a backup last read every file.
    package var fullSeconds: Int64?
    /// The time of a backup whose sharp drop holds the retention, and of the last backup that a
    /// user has confirmed. The drop is a tag in the target, so losing these deletes nothing.
    package var dropSeconds: Int64?
    package var confirmedDropSeconds: Int64?

    package init(volume: VolumeID?, target: String) {
        (self.volume, self.target) = (volume, target)
    }

    package var key: String { "\(volume?.description ?? "store")/\(target)" }

    /// Removes a deleted volume's plans without decoding them, so no damaged record can prevent it.
    package static func removeAll(of volume: VolumeID, _ core: any VolumeCore)
        async throws(GD2Error)
    {
        var changes: [String: String?] = [:]
        for key in try await core.settings(table.name).keys where key.hasPrefix("\(volume)/") {
            changes.updateValue(nil, forKey: key)
        }
        guard !changes.isEmpty else { return }
        try await core.exclusively(Feature.backups.name) {
            try await core.setSettings(changes, table.name)
        }
    }

    /// Whether there has been no good backup for one and a half intervals. After a pause, the
    /// backup has half an interval to catch up.
    package func isBackupOverdue(at now: Int64) -> Bool {
        guard let schedule, isPaused != true else { return false }
        let excused = (resumedSeconds ?? 0) - schedule.intervalSeconds
        let last = max(good?.seconds ?? 0, schedule.sinceSeconds, excused)
        // The end of daylight saving time adds an hour to one interval.
        let canGrow = schedule.zoneRule != nil && schedule.intervalSeconds > 3_600
        return Self.isOverdue(last, schedule.intervalSeconds, canGrow ? now - 3_600 : now)
    }

    package func isDrillOverdue(at now: Int64) -> Bool {
        guard let schedule, let interval = schedule.drillIntervalSeconds, let firstGoodSeconds
        else { return false }
        let last = max(drill?.seconds ?? firstGoodSeconds, schedule.sinceSeconds)
        return Self.isOverdue(last, interval, now)
    }

    private static func isOverdue(_ last: Int64, _ interval: Int64, _ now: Int64) -> Bool {
        now - last > interval + max(interval / 2, 900)
    }
}

/// Identifies a complete backup by its tags, which survive `restic copy` and `restic tag`.
package struct GoodBackup: Hashable, Sendable, Codable {
    package var run: String
    package var origin: String
    package var seconds: Int64
    package var files: Int64?

    package init(run: String, origin: String, seconds: Int64) {
        (self.run, self.origin, self.seconds) = (run, origin, seconds)
    }
}

/// How a run ended.
package struct BackupOutcome: Hashable, Sendable, Codable {
    package enum State: String, Sendable, Codable { case done, failed, cancelled }

    package var state: State
    package var seconds: Int64
    /// A summary, or the cause of the failure.
    package var text: String
    /// What to do about the failure.
    package var next: String?
    /// ``BackupReport/command``.
    package var command: String?
    package var good: GoodBackup?
    /// ``BackupReport/saved``.
    package var saved: BackupTotals?
    /// True if the run was stopped because it started in an earlier epoch.
    package var isFromEarlierEpoch: Bool?

    package init(_ state: State, _ text: String, next: String? = nil, at seconds: Int64) {
        (self.state, self.text, self.next, self.seconds) = (state, text, next, seconds)
    }

    package var isDoubtful: Bool { saved != nil && good == nil }
}
