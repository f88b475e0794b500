import Feature
import FeatureAPI
import FeatureModel
import GD2Error
import GlusterModel
import Testing

@testable import FeatureControl

@Suite struct BackupScheduleTests {
    private let now = BackupSite.now
    private let hour: Int64 = 3_600
    private let volume = BackupSite.volume

    private func plan(every: String = "1d", at: String? = nil) throws -> BackupPlan {
        var (spec, keep) = (BackupSchedule(every: every), BackupRetention())
        keep.last = 2
        (spec.at, spec.keep) = (at, keep)
        var plan = BackupPlan(volume: volume.id, target: "offsite")
        plan.schedule = try BackupPlan.Schedule(spec, now: now)
        return plan
    }

    private func records(_ plan: BackupPlan) -> BackupRecords {
        BackupRecords(
            targets: ["offsite": BackupTarget(name: "offsite", url: "/b")], plans: [plan.key: plan],
            runs: [:])
    }

    @Test func aStoredIntervalIsNotParsedAgain() {
        let stored = BackupPlan.Schedule(
            spec: BackupSchedule(every: "1M"), intervalSeconds: 60, drillIntervalSeconds: nil,
            sinceSeconds: 0)
        #expect(stored.turn(at: 6_030).start == 6_000)
    }

    @Test func theFirstBackupIsDueAtOnceUnlessATimeIsGiven() throws {
        #expect(try plan().backupDue(at: now) == now)
        #expect(try plan(at: "2:00").backupDue(at: now) == now + 14 * hour)
    }

    @Test func backupsAreDueInTheirTimeZone() throws {
        var spec = BackupSchedule(every: "1d")
        (spec.at, spec.timeZone) = ("2:00", "Asia/Tokyo")
        var plan = BackupPlan(volume: volume.id, target: "offsite")
        plan.schedule = try BackupPlan.Schedule(spec, now: now)
        let first = now + 5 * hour
        #expect(plan.backupDue(at: now) == first)
        plan.startedSeconds = first
        #expect(plan.backupDue(at: first) == first + 86_400)
    }

    @Test func missedIntervalsCauseOneBackup() throws {
        var plan = try plan()
        plan.startedSeconds = now
        #expect(plan.backupDue(at: now + hour) == now + 12 * hour)
        let later = now + 240 * hour
        #expect(plan.backupDue(at: later) == later - 12 * hour)
        plan.startedSeconds = later
        #expect(plan.backupDue(at: later) == later + 12 * hour)
    }

    @Test func aFailedBackupIsRepeatedBeforeTheNextInterval() throws {
        var plan = try plan()
        (plan.startedSeconds, plan.backupFailure) = (now, BackupOutcome(.failed, "", at: now + 60))
        #expect(plan.backupDue(at: now + hour) == now + 60 + 3 * hour)
    }

    @Test func aStartInTheFutureDoesNotSuspendTheSchedule() throws {
        var plan = try plan()
        plan.startedSeconds = now + 9_000 * hour
        #expect(plan.backupDue(at: now + hour) == now)
    }

    @Test func aScheduleWithoutAnyGoodBackupBecomesOverdue() throws {
        let plan = try plan()
        let codes = [35, 37].map { (hours: Int64) in
            BackupHealth.findings(of: plan, volume, records(plan), now: now + hours * hour).map(
                \.code)
        }
        #expect(codes == [[], ["BACKUP_OVERDUE"]])
    }

    @Test func aBackupIsFollowedByADrillAndAPrune() async throws {
        var (records, operations) = (records(try plan()), [BackupRun.Operation]())
        let site = try await BackupSite()
        while operations.count < 9,
            let run = BackupScheduler.next(records, [volume.id: volume], now: now)
        {
            try await records.begin(run, of: volume, site, for: BackupSite.call, now: now)
            #expect(BackupScheduler.next(records, [volume.id: volume], now: now) == nil)
            var outcome = BackupOutcome(.done, "", at: now)
            outcome.good = GoodBackup(run: "1", origin: "o", seconds: now)
            records.finish(run, outcome, results: [:], now: now)
            operations.append(run.operation)
        }
        #expect(operations == [.backup, .drill, .prune])
    }

    @Test func nothingExpiresAfterAFailedDrillOrWithoutAGoodBackup() throws {
        var plan = try plan()
        #expect(records(plan).policies(of: "offsite").isEmpty)
        plan.good = GoodBackup(run: "1", origin: "o", seconds: now)
        #expect(records(plan).policies(of: "offsite").map(\.lastGood) == ["1"])
        plan.drillFailure = BackupOutcome(.failed, "", at: now)
        #expect(records(plan).policies(of: "offsite").isEmpty)
    }

    @Test func aDeletedVolumeIsNotBackedUp() throws {
        #expect(BackupScheduler.next(records(try plan()), [:], now: now) == nil)
    }

    @Test func keepingNoBackupsIsRefused() {
        var (spec, keep) = (BackupSchedule(every: "1d"), BackupRetention())
        keep.daily = 0
        spec.keep = keep
        #expect(throws: GD2Error.self) { try BackupPlan.Schedule(spec, now: now) }
    }

    @Test func aCapitalMIsNotTakenForMinutes() throws {
        #expect(throws: GD2Error.self) { try plan(every: "1M") }
        #expect(try plan(every: "30m").schedule?.intervalSeconds == 1_800)
    }

    @Test func sharingATargetWithTheStoreGivesAWarning() throws {
        let (plan, store) = (try plan(), BackupPlan(volume: nil, target: "offsite"))
        #expect(records(plan).sharingNotes(for: store).count == 1)
        #expect(records(store).sharingNotes(for: plan).count == 1)
        #expect(records(plan).sharingNotes(for: plan).isEmpty)
        #expect(records(plan).sharingNotes(for: BackupPlan(volume: nil, target: "own")).isEmpty)
    }

    @Test func theStoreNeverGoesToATargetByDefault() throws {
        let records = records(try plan())
        #expect(try records.target(nil, for: volume).name == "offsite")
        #expect(throws: GD2Error.self) { try records.target(nil, for: nil) }
    }
}
