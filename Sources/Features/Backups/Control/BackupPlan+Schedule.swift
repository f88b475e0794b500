import FeatureAPI
import FeatureModel
import Formats
import GD2Error
import GlusterModel

extension BackupPlan.Schedule {
    init(_ request: BackupSchedule, now: Int64) throws(GD2Error) {
        let turns = try Self.turns(request.every, at: request.at)
        var spec = BackupSchedule(every: turns.every)
        spec.at = request.at?.filter { !$0.isWhitespace }
        let zone = try ScheduleZone.validated(request.timeZone)
        spec.timeZone = zone?.name
        spec.limit = try BackupRun.valid(limit: request.limit)
        let drillText = request.drillEvery ?? "1w"
        let drills =
            ["never", "off"].contains(drillText.lowercased()) ? nil : try Self.turns(drillText)
        spec.drillEvery = drills?.every ?? "never"
        let counts = request.keep?.counts ?? []
        for (period, count) in counts where !(1...BackupLimits.keepMax).contains(count) {
            throw GD2Error(
                .invalid,
                "invalid --keep-\(period) \(count): expected a number from 1 to "
                    + "\(BackupLimits.keepMax)")
        }
        spec.keep = counts.isEmpty ? nil : request.keep
        let interval = Int64(turns.minutes) * 60
        self.init(
            spec: spec, intervalSeconds: interval,
            drillIntervalSeconds: drills.map { Int64($0.minutes) * 60 }, sinceSeconds: now)
        zoneRule = zone?.rule
        if spec.at != nil { sinceSeconds = turn(at: now).end }
    }

    /// The interval that contains `now`.
    func turn(at now: Int64) -> (start: Int64, end: Int64) {
        let offset = spec.at.flatMap { Recurrence.minuteOfDay($0) } ?? 0
        return Recurrence(minutes: Int(intervalSeconds / 60), offsetMinutes: offset)
            .turn(containing: now, in: ScheduleZone.rules(spec.timeZone, storedRule: zoneRule))
    }

    private static func turns(_ every: String, at: String? = nil) throws(GD2Error) -> Recurrence {
        do { return try Recurrence(every: every, at: at) } catch {
            throw GD2Error(.invalid, error.message)
        }
    }
}

extension BackupPlan {
    /// When the next backup is due, which may be in the past. A missed interval is made up for
    /// once, and a failed backup is repeated after an eighth of the interval.
    func backupDue(at now: Int64) -> Int64? {
        guard let schedule else { return nil }
        let (turn, interval) = (schedule.turn(at: now), schedule.intervalSeconds)
        // A time in the future is from a clock that was wrong.
        guard let started = startedSeconds, started >= schedule.sinceSeconds,
            started < now + interval
        else { return schedule.sinceSeconds }
        guard started >= turn.start else { return turn.start }
        return min(turn.end, Self.retry(backupFailure, started, interval) ?? .max)
    }

    /// A drill can fail because a file's contents changed without its times.
    func needsFullRead(at now: Int64) -> Bool {
        guard let last = fullSeconds ?? firstGoodSeconds else { return true }
        return abs(now - last) >= BackupLimits.fullReadSeconds
            || (drillFailure?.seconds ?? .min) >= last
    }

    func drillDue(at now: Int64) -> Int64? {
        guard let interval = schedule?.drillIntervalSeconds, let firstGoodSeconds else {
            return nil
        }
        guard let started = drillStartedSeconds, started < now + interval else {
            return firstGoodSeconds
        }
        return min(started + interval, Self.retry(drillFailure, started, interval) ?? .max)
    }

    private static func retry(_ failure: BackupOutcome?, _ started: Int64, _ interval: Int64)
        -> Int64?
    {
        failure.map { max($0.seconds, started) + max(900, interval / 8) }
    }

    func status(of volume: Volume?, _ records: BackupRecords, now: Int64) -> BackupStatus {
        func result(_ operation: String, _ seconds: Int64, _ text: String) -> BackupResult {
            BackupResult(
                operation: operation, time: seconds.utcText, ageSeconds: max(0, now - seconds),
                text: text)
        }
        var status = BackupStatus(volume: volume?.name.description, target: target)
        (status.schedule, status.next) = (schedule?.spec, backupDue(at: now)?.utcText)
        if schedule != nil, volume.pausesBackups { status.paused = true }
        status.lastGood = good.map { result("backup", $0.seconds, goodText) }
        status.lastDrill = drill.map { result("drill", $0.seconds, $0.text) }
        status.failures = failures(records).map { result($0.rawValue, $1.seconds, $1.advised) }
        status.job =
            records.runs.values.first {
                $0.volume == self.volume && $0.target == target
                    && [.backup, .drill].contains($0.operation)
            }?.job
        return status
    }

    func failures(_ records: BackupRecords) -> [(BackupRun.Operation, BackupOutcome)] {
        let prune = schedule?.spec.keep == nil ? nil : records.targets[target]?.pruneFailure
        let all: [(BackupRun.Operation, BackupOutcome?)] = [
            (.backup, backupFailure), (.drill, drillFailure), (.prune, prune),
        ]
        return all.compactMap { operation, outcome in outcome.map { (operation, $0) } }
    }
}

extension BackupOutcome {
    var advised: String { text + (next.map { "; " + $0 } ?? "") }
}

extension BackupRun {
    static func valid(limit: UInt64?) throws(GD2Error) -> UInt64? {
        guard let limit, !(1_024...1 << 40).contains(limit) else { return limit }
        throw GD2Error(
            .invalid,
            "invalid bandwidth limit of \(limit) bytes per second: "
                + "expected 1K to 1T, such as 10M")
    }
}
