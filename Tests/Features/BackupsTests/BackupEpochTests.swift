import BrickFormat
import Feature
import FeatureModel
import GD2Error
import GlusterModel
import Synchronization
import Testing

@testable import FeatureControl

/// Runs that return with a restored store.
@Suite struct BackupEpochTests {
    @Test(arguments: BackupRun.Operation.allCases)
    func aQueuedRunStartsNoWorker(operation: BackupRun.Operation) async throws {
        let site = try await BackupSite()
        let key = try await site.begin(operation)
        site.state.withLock { $0.restored = [key] }
        _ = await site.runner().advance(key, site)
        let result = try await FinishedBackupRun.all(site)[key]
        #expect(result?.outcome.state == .failed)
        #expect(site.nodes.isEmpty)
    }

    @Test(arguments: [.backup, .drill, .prune] as [BackupRun.Operation], [true, false])
    func aStoppedRunDoesNotAffectRetention(operation: BackupRun.Operation, succeeds: Bool)
        async throws
    {
        let site = try await BackupSite()
        var plan = try BackupSite.expiringPlan()
        plan.good = GoodBackup(run: "good", origin: "own", seconds: 0)
        try await BackupRecords.update(site) { [plan] in $0.plans[plan.key] = plan }
        let (key, runner) = (try await site.begin(operation), site.runner())
        _ = await runner.advance(key, site)
        site.state.withLock {
            $0.restored = [key]
            $0.report = BackupReport(succeeds ? .done : .dead)
        }
        _ = await runner.advance(key, site)
        let records = try await site.records
        #expect(records.runs.isEmpty)
        #expect(records.targets["offsite"]?.pruneDueSeconds == nil)
        #expect(records.policies(of: "offsite").count == 1)
    }

    @Test(arguments: [true, false])
    func aStoppedRestoreAppliesNoDefinition(isPrepared: Bool) async throws {
        let site = try await BackupSite()
        let (key, runner) = (try await site.begin(.restore), site.runner())
        var restore = BackupRun.Restore(path: try #require(VolumePath("/")), label: "old")
        (restore.appliesDefinition, restore.isPrepared) = (true, isPrepared)
        try await BackupRecords.update(site) { $0.runs[key]?.restore = restore }
        _ = await runner.advance(key, site)
        site.state.withLock { $0.restored = [key] }
        _ = await runner.advance(key, site)
        site.state.withLock { $0.report = BackupReport(.done) }
        let before = try await site.records
        let run = try #require(before.runs[key])
        _ = try await BackupStep(run: run, runner: runner, core: site).take()
        let after = try await site.records
        #expect(after.runs[key]?.outcome?.isFromEarlierEpoch == true)
        #expect(after.runs[key]?.restore?.isPrepared == isPrepared)
    }

    @Test func aFinishedRestoreIsNotRepeated() async throws {
        let site = try await BackupSite()
        let (key, runner) = (try await site.begin(.restore), site.runner())
        var restore = BackupRun.Restore(path: try #require(VolumePath("/")), label: "old")
        (restore.isPrepared, restore.overwrites) = (true, true)
        try await BackupRecords.update(site) { $0.runs[key]?.restore = restore }
        _ = await runner.advance(key, site)
        site.state.withLock {
            $0.started = []
            $0.restored = [key]
            $0.cleaningReport = BackupReport(.done)
        }
        for _ in 0..<3 { _ = await runner.advance(key, site) }
        #expect(site.state.withLock { $0.started.map(\.spec.operation) } == [.clean])
        let result = try await FinishedBackupRun.all(site)[key]
        #expect(result?.outcome.state == .failed)
    }
}
