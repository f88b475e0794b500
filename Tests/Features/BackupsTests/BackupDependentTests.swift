import Feature
import FeatureAPI
import FeatureModel
import GD2Error
import GlusterModel
import RESTAPI
import Synchronization
import Testing

@testable import FeatureControl

@Suite struct BackupDependentTests {
    private let now = BackupSite.now

    private func scheduled() async throws -> BackupSite {
        let site = try await BackupSite()
        var plan = try BackupSite.expiringPlan()
        plan.good = GoodBackup(run: "good", origin: "own", seconds: now)
        try await BackupRecords.update(site) { [plan] in $0.plans[plan.key] = plan }
        return site
    }

    private func codes(_ site: BackupSite, at seconds: Int64) async throws -> [String] {
        let records = try await site.records
        return try await records.existingPlans(site).flatMap { plan, volume in
            BackupHealth.findings(of: plan, volume, records, now: seconds).map(\.code)
        }
    }

    @Test func aSchedulePausesWithItsVolumeAndCatchesUp() async throws {
        let site = try await scheduled()
        let (key, runner) = (try await site.begin(), site.runner())
        _ = await runner.advance(key, site)
        let dependents = try await BackupDependents().of(BackupSite.volume, site)
        #expect(dependents.map(\.kind) == ["backup-schedule", "backup-job"])
        site.state.withLock {
            $0.volumes[0].head.state = .stopped
            $0.report = BackupReport(.failed, "offline")
        }
        _ = await runner.advance(key, site)
        let later = now + 864_000
        try await BackupScheduler.startDue(site, now: later)
        #expect(try await site.records.runs.isEmpty)
        #expect(try await codes(site, at: later) == [])

        site.state.withLock { $0.volumes[0].head.state = .started }
        try await BackupScheduler.startDue(site, now: later)
        #expect(try await site.records.runs.values.map(\.operation) == [.backup])
        #expect(try await codes(site, at: later) == [])
        #expect(try await codes(site, at: later + 86_400) == ["BACKUP_OVERDUE"])
    }

    @Test func aDeletedVolumeHasNoPolicyAndNoPlan() async throws {
        let site = try await scheduled()
        site.state.withLock { $0.volumes = [] }
        let policies = try await site.records.policies(of: "offsite", site)
        #expect(policies.isEmpty)
        try await BackupScheduler.startDue(site, now: now)
        #expect(try await site.records.plans.isEmpty)
    }

    @Test func aRestoreFromTheTrashRemovesOnlyItsOwnPlans() async throws {
        let site = try await scheduled()
        try await BackupPlan.removeAll(of: VolumeID(high: 99, low: 99), site)
        #expect(try await site.records.plans.count == 1)
        try await BackupPlan.removeAll(of: BackupSite.volume.id, site)
        #expect(try await site.records.plans.isEmpty)
    }

    @Test func aFormerNameFindsTheVolume() async throws {
        let (site, old) = (try await BackupSite(), try VolumeName(validating: "old"))
        site.state.withLock { $0.volumes[0].head.formerNames = [old] }
        #expect(try await BackupRestoration.find("old", site)?.id == BackupSite.volume.id)
    }

    @Test func aTargetDependsOnItsLastNode() async throws {
        let site = try await scheduled()
        let (node, removed): (PeerID, PeerID) = (ExportSite.id(1), ExportSite.id(9))
        try await BackupRecords.update(site) { $0.targets["offsite"]?.nodes = [node, removed] }
        #expect(try await BackupDependents().of(node, site).count == 1)
        for (path, count) in [("/backups", 1), ("/back", 0)] {
            let device = DeviceUse(node: node, path: path, bricks: [])
            #expect(try await BackupDependents().of(device, site).count == count)
        }
        try await BackupRecords.update(site) { $0.targets["offsite"]?.nodes = [removed] }
        try await BackupScheduler.startDue(site, now: now)
        #expect(try await site.records.runs.isEmpty)
        #expect(try await BackupHealth.examine(site).map(\.code) == ["BACKUP_TARGET_LOST"])
    }

    @Test func settingTheScheduleConfirmsOnlyAHeldRetention() async throws {
        let site = try await scheduled()
        var plan = try BackupSite.expiringPlan()
        let schedule = try #require(plan.schedule)
        plan.replaceSchedule(with: schedule, now: now)
        #expect(plan.schedule?.confirmedSeconds == nil)
        try await BackupRecords.update(site) { $0.hold(["own": BackupRetention()], in: "offsite") }
        #expect(try await codes(site, at: now) == ["BACKUP_RETENTION_HELD"])
        plan = try await site.records[BackupSite.volume.id, "offsite"]
        plan.replaceSchedule(with: schedule, now: now)
        #expect(plan.schedule?.confirmedSeconds == now)
        #expect(plan.schedule?.newerKeep == nil)
    }

    @Test(arguments: [true, false]) func anOmittedRuleIsALoss(omits: Bool) async throws {
        let site = try await scheduled()
        var (schedule, keep) = (BackupSchedule(every: "1d"), BackupRetention())
        keep.daily = 7
        keep.last = omits ? nil : 1
        schedule.keep = keep
        var request = BackupScheduleReq(schedule: schedule)
        request.volume = "gv0"
        let route = BackupRoutes.all.first { $0.description.name == "BackupScheduleSet" }
        let plan = try await route?.plan?(request, BackupSite.call, site)
        let objects = plan?.changes.map(\.object) ?? []
        #expect(objects.contains("backup-retention/offsite") == omits)
    }
}
