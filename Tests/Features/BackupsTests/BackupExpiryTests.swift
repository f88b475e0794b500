import Feature
import FeatureAPI
import FeatureModel
import RESTAPI
import Synchronization
import Testing

@testable import FeatureControl

@Suite struct BackupExpiryTests {
    @Test func eachExpiringBackupIsALoss() async throws {
        let site = try await BackupSite()
        let expiry = BackupExpiry(target: BackupTarget(name: "offsite", url: "/b"), core: site)
        var report = BackupReport(.done)
        #expect(expiry.losses(in: report).map(\.object) == ["backup/offsite"])
        report.expiring = []
        #expect(expiry.losses(in: report).isEmpty)
        report.expiring = [BackupReport.Entry(id: "0123456789", host: "gv0", seconds: 0, tags: [:])]
        #expect(expiry.losses(in: report).map(\.object) == ["backup/offsite/01234567"])
    }

    @Test(arguments: [true, false])
    func aBackupAnnouncesItsPruneUnlessADrillFailed(isHeld: Bool) async throws {
        let site = try await BackupSite()
        var plan = try BackupSite.expiringPlan()
        if isHeld { plan.drillFailure = BackupOutcome(.failed, "damaged", at: 0) }
        try await BackupRecords.update(site) { [plan] in $0.plans[plan.key] = plan }
        let call = RouteCall(caller: "", parameters: ["volume": "gv0"])
        let route = BackupRoutes.all.first { $0.description.name == "VolumeBackupCreate" }
        let dryRun = try await route?.plan?(BackupStartReq(), call, site)
        let ending = isHeld ? "until one passes" : "backup prune offsite --dry-run"
        #expect(dryRun?.notes.last?.hasSuffix(ending) == true)
    }

    @Test(arguments: [true, false])
    func anUnreadableTargetIsALossIfBackupsExpire(expires: Bool) async throws {
        let site = try await BackupSite()
        site.state.withLock { $0.down = [1, 2, 3] }
        var (schedule, keep) = (BackupSchedule(every: "1d"), BackupRetention())
        if expires { keep.last = 1 }
        schedule.keep = keep
        var request = BackupScheduleReq(schedule: schedule)
        (request.volume, request.target) = ("gv0", "offsite")
        let route = BackupRoutes.all.first { $0.description.name == "BackupScheduleSet" }
        let plan = try await route?.plan?(request, BackupSite.call, site)
        let expected = expires ? 1 : 0
        #expect(plan?.losses.count == expected)
    }
}
