import BrickFormat
import Feature
import FeatureModel
import GD2Error
import GlusterModel
import Synchronization
import Testing

@testable import FeatureControl

@Suite struct BackupRunTests {
    private static var success: BackupReport {
        var report = BackupReport(.done, "backup 1")
        report.good = GoodBackup(run: "1", origin: "o", seconds: 5)
        report.good?.files = 7
        return report
    }

    @Test func aBackupWithoutASnapshotSaysSo() async throws {
        let site = try await BackupSite()
        let (key, runner) = (try await site.begin(), site.runner())
        #expect(await runner.advance(key, site) == .running(left: 100, "reading (on h1)"))
        site.state.withLock { $0.report = Self.success }
        let text =
            "backup 1; the backup is not a point-in-time copy, because \(BackupStep.noSnapshots)"
        #expect(await runner.advance(key, site) == .succeeded(text))
        // The job may not have been saved.
        #expect(await site.runner().advance(key, site) == .succeeded(text))
        #expect(try await site.records.runs.isEmpty)
        #expect(try await site.records.plans.values.first?.good?.run == "1")
    }

    @Test func aFailedBackupKeepsTheLastGoodOne() async throws {
        let site = try await BackupSite()
        site.state.withLock { $0.report = Self.success }
        _ = await site.runner().advance(try await site.begin(), site)
        site.state.withLock { $0.report = BackupReport(.failed, "2 files could not be read") }
        let message = "cannot back up volume gv0 to offsite: on h1, 2 files could not be read"
        let state = await site.runner().advance(try await site.begin(), site)
        #expect(state == .failed(GD2Error(.conflict, message)))
        let records = try await site.records
        let plan = try #require(records.plans.values.first)
        #expect(plan.good?.run == "1")
        #expect(site.state.withLock { $0.started.map(\.spec.expectedFiles) } == [nil, 7])
        let findings = BackupHealth.findings(of: plan, BackupSite.volume, records, now: 65)
        #expect(findings.map(\.code) == ["BACKUP_FAILED"])
        #expect(findings.first?.why.contains("the last good backup is 1 min old") == true)
    }

    @Test func anotherNodeTakesOverOnlyAfterTheLeaseHasExpired() async throws {
        let site = try await BackupSite()
        let key = try await site.begin()
        var runner = site.runner()
        _ = await runner.advance(key, site)
        site.state.withLock { $0.down = [1] }
        _ = await runner.advance(key, site)
        site.pass(BackupLimits.unreachableWait)
        _ = await runner.advance(key, site)
        #expect(try await site.records.runs[key]?.node == nil)
        // A new owner cannot know how long the old one has waited.
        site.pass(BackupLimits.takeoverWait)
        runner = site.runner()
        _ = await runner.advance(key, site)
        site.pass(BackupLimits.takeoverWait - .seconds(1))
        _ = await runner.advance(key, site)
        #expect(site.nodes == [1])
        site.pass(.seconds(1))
        _ = await runner.advance(key, site)
        #expect(site.nodes == [1, 2])
        let specs = site.state.withLock { $0.started.map(\.spec) }
        #expect(specs.last?.target.deadWorkers == specs.prefix(1).compactMap(\.run))
    }

    @Test func aBriefOutageStartsNoSecondWorker() async throws {
        let site = try await BackupSite()
        let (key, runner) = (try await site.begin(), site.runner())
        for isDown in [false, true, false, true, true] {
            site.state.withLock { $0.down = isDown ? [1] : [] }
            _ = await runner.advance(key, site)
            site.pass(BackupLimits.unreachableWait - .seconds(1))
        }
        #expect(try await site.records.runs[key]?.node == ExportSite.id(1))
    }

    @Test func aWorkerThatKeepsDyingFailsTheJob() async throws {
        let site = try await BackupSite()
        site.state.withLock { $0.report = BackupReport(.dead) }
        let (key, runner) = (try await site.begin(), site.runner())
        for _ in 0..<5 { _ = await runner.advance(key, site) }
        #expect(site.nodes.count == BackupLimits.losses)
        #expect(try await site.records.plans.values.first?.backupFailure != nil)
    }

    @Test func aCancelledBackupWaitsForItsWorkerAndIsNoFailure() async throws {
        let site = try await BackupSite()
        let (key, runner) = (try await site.begin(), site.runner())
        _ = await runner.advance(key, site)
        try await runner.workflow(.backup).cancel?(key, site)
        #expect(await runner.advance(key, site) == .running(left: 100, "stopping"))
        site.state.withLock { $0.report = BackupReport(.failed, "the job was stopped") }
        #expect(await runner.advance(key, site) == .stopped)
        #expect(try await site.records.plans.values.first?.backupFailure == nil)
    }

    @Test(arguments: [BackupReport.State.done, .failed])
    func aRestoreThatIsCancelledOnADeadNodeIsCleanedUp(cleaning: BackupReport.State) async throws {
        let site = try await BackupSite()
        let (key, runner) = (try await site.begin(.restore), site.runner())
        var restore = BackupRun.Restore(path: try #require(VolumePath("/")), label: "old")
        (restore.isPrepared, restore.appliesDefinition) = (true, true)
        try await BackupRecords.update(site) {
            $0.runs[key]?.restore = restore
            $0.targets["offsite"]?.nodes = [ExportSite.id(1)]
        }
        _ = await runner.advance(key, site)
        site.state.withLock { $0.down = [1] }
        try await runner.workflow(.restore).cancel?(key, site)
        for wait in [.zero, BackupLimits.unreachableWait, BackupLimits.takeoverWait, .zero] {
            site.pass(wait)
            _ = await runner.advance(key, site)
        }
        #expect(site.nodes == [1, 2])
        #expect(site.state.withLock { $0.started.map(\.spec.operation) } == [.restore, .clean])
        site.state.withLock { $0.report = BackupReport(cleaning) }
        let state = await runner.advance(key, site)
        #expect((state == .stopped) == (cleaning == .done))
        #expect("\(state)".contains("/.gd2-restore-*") == (cleaning == .failed))
        #expect(try await site.records.runs.isEmpty)
    }

    @Test(arguments: [BackupReport.State.done, .failed], [BackupReport.State.done, .failed])
    func aRestoreThatLeavesFilesIsCleanedUp(
        result: BackupReport.State, cleaning: BackupReport.State
    ) async throws {
        let site = try await BackupSite()
        let (key, runner) = (try await site.begin(.restore), site.runner())
        var restore = BackupRun.Restore(path: try #require(VolumePath("/")), label: "old")
        (restore.isPrepared, restore.appliesDefinition) = (true, false)
        try await BackupRecords.update(site) { $0.runs[key]?.restore = restore }
        site.state.withLock {
            $0.report = BackupReport(result, "first result")
            $0.report.hasStaging = true
            $0.cleaningReport = BackupReport(cleaning)
        }
        var state = await runner.advance(key, site)
        if try await !site.records.runs.isEmpty { state = await runner.advance(key, site) }
        #expect(site.state.withLock { $0.started.map(\.spec.operation) } == [.restore, .clean])
        #expect("\(state)".contains("first result"))
        #expect("\(state)".contains("/.gd2-restore-*") == (cleaning == .failed))
    }

    @Test func unconfirmedQuotaPathsAreSavedWithAWarning() async throws {
        let site = try await BackupSite()
        let json = #"{"path": "/home", "size": {"hard": 1000}}"#
        site.state.withLock {
            $0.volumes[0].options[QuotaOption.enabled] = "on"
            ($0.records, $0.report) = (["gfid": Array(json.utf8)], Self.success)
        }
        let state = await site.runner().advance(try await site.begin(), site)
        #expect("\(state)".contains("may list quota limits under the old names"))
        let saved = site.state.withLock { $0.started.first?.spec.definition }
        #expect(saved?.quota.map(\.path) == ["/home"] && saved?.quotaProblem != nil)
    }

    @Test func theDoctorSuggestsNoCommandThatMustFailAgain() async throws {
        let site = try await BackupSite()
        site.state.withLock {
            $0.report = BackupReport(.failed, "/backups is on that volume")
            $0.report.command = "unschedule"
        }
        _ = await site.runner().advance(try await site.begin(), site)
        #expect(try await BackupHealth.examine(site).map(\.command) == ["unschedule"])
    }

    @Test func aDamagedRecordKeepsOtherProblemsOpen() async throws {
        let site = try await BackupSite()
        try await site.setSettings(["a": "{"], BackupPlan.table.name)
        #expect(try await BackupHealth.examine(site).first?.gap == CheckGap(isClusterWide: true))
    }

    @Test func aDeniedReadIsNotADamagedRecord() async throws {
        let core = try FailingCore(GD2Error(.internal, "denied"))
        await #expect(throws: GD2Error.self) { _ = try await BackupHealth.examine(core) }
    }

    @Test func deletingTheVolumeStopsItsBackup() async throws {
        let site = try await BackupSite()
        let (key, runner) = (try await site.begin(), site.runner())
        _ = await runner.advance(key, site)
        site.state.withLock { $0.volumes = [] }
        _ = await runner.advance(key, site)
        #expect(try await site.records.runs[key]?.stop?.text == "the volume was deleted")
    }

    @Test func aPruneWaitsForRunningBackups() async throws {
        let site = try await BackupSite()
        let (backup, runner) = (try await site.begin(), site.runner())
        let prune = try await site.begin(.prune)
        _ = await runner.advance(prune, site)
        #expect(site.nodes.isEmpty)
        await #expect(throws: GD2Error.self) { try await site.begin() }
        site.state.withLock { $0.report = Self.success }
        _ = await runner.advance(backup, site)
        _ = await runner.advance(prune, site)
        #expect(site.state.withLock { $0.started.map(\.spec.operation) } == [.backup, .prune])
    }

    @Test func aJobWithoutARunFails() async throws {
        let site = try await BackupSite()
        guard case .failed = await site.runner().advance("unknown", site) else {
            Issue.record("the job did not fail")
            return
        }
    }
}
