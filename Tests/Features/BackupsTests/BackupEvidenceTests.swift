import Feature
import FeatureAPI
import FeatureModel
import GD2Error
import Glibc
import GlusterModel
import RESTAPI
import Synchronization
import TemporaryFolder
import Testing
import VolumeData

@testable import FeatureControl
@testable import FeatureNode

@Suite struct BackupEvidenceTests {
    /// Returns what a worker receives from nodes in this state.
    private func evidence(_ change: @Sendable (inout BackupSite.State) -> Void) async throws
        -> BackupEvidence
    {
        let site = try await BackupSite()
        site.state.withLock {
            $0.report.needsEvidence = true
            change(&$0)
        }
        let (runner, key) = (site.runner(), try await site.begin())
        _ = await runner.advance(key, site)
        // With a node down or a migration, the run first waits for a snapshot.
        site.pass(BackupLimits.snapshotWait + .seconds(1))
        _ = await runner.advance(key, site)
        let delivered = site.state.withLock { $0.delivered }
        return try #require(delivered)
    }

    @Test(arguments: [2, 3])
    func anOfflineReplicaIsADoubtWithoutAMajorityQuorum(copies: Int) async throws {
        let found = try await evidence {
            $0.volumes = [ExportSite.volume("gv0", copies: copies)]
            $0.down = [2]
        }
        #expect(found.doubts.isEmpty == (copies == 3))
        #expect(found.ifOffline.isEmpty == (copies == 3))
    }

    @Test(arguments: HealKind.allCases)
    func onlyMissingEntriesAreADoubt(kind: HealKind) async throws {
        let found = try await evidence { $0.accused = [kind: [1]] }
        #expect(found.doubts.isEmpty == (kind != .names))
        #expect(found.files == 30)
        #expect(found.names?.buckets.first == 10)
    }

    @Test func aRunningMigrationIsADoubt() async throws {
        let task = VolumeTask(id: "t", command: "", startedMs: 0, for: BackupSite.volume.topology)
        let found = try await evidence { $0.volumes[0].head.tasks = [MigrationCalls.task: task] }
        #expect(found.doubts.count == 1)
        #expect(found.migration == "t")
    }

    @Test func aTallyContinuesAfterEveryEntry() throws {
        try TemporaryFolder.with { folder in
            let root = "\(folder)"
            for name in ["a", "a/b", "c", ".glusterfs"] { mkdir("\(root)/\(name)", 0o700) }
            for name in ["1", "a/2", "a/b/3", "a/b/4", "c/.shard", ".glusterfs/5"] {
                close(creat("\(root)/\(name)", 0o600))
            }
            close(creat(root + "/linkfile", 0o1000))
            let latin: [CChar] = [CChar(truncatingIfNeeded: 0xe4 as Int), 0]
            _ = symlink(latin, root + "/a/link")
            let start = BrickTally(volume: BackupSite.volume.id, brick: 0, ageSeconds: 0)
            var tally = start
            tally.names = NameCounts(beforeSeconds: .max)
            for _ in 0..<100 where !tally.cursor.isEmpty {
                tally = TallyWalk.advance(tally, in: root, changedSince: .max, for: .zero)
            }
            #expect(tally.cursor.isEmpty && !tally.isBusy)
            #expect(tally.files == 5)
            let named: Int64? = tally.names?.buckets.reduce(0, +)
            #expect(named == 5)
            #expect(tally.rawLink == "/a/link")
            tally = TallyWalk.advance(start, in: root, changedSince: 0, for: .seconds(60))
            #expect(tally.files == 0 && tally.isBusy)
            tally = TallyWalk.advance(start, in: root + "/gone", changedSince: 0, for: .zero)
            #expect(tally.problem != nil)
        }
    }

    @Test func onlyOldFilesThatChangedInTheLastPassMayHaveMoved() throws {
        try TemporaryFolder.with { folder in
            let root = "\(folder)"
            mkdir(root + "/a", 0o700)
            close(creat(root + "/a/x", 0o600))
            let now = Int64(time(nil))
            func moved(start: Int64, pass: Int64) -> Set<UInt32> {
                var tally = BrickTally(volume: BackupSite.volume.id, brick: 0, ageSeconds: 0)
                tally.names = NameCounts(beforeSeconds: 0)
                tally.names?.passDelaySeconds = pass - start
                tally = TallyWalk.advance(tally, in: root, changedSince: start, for: .seconds(60))
                return tally.names?.moved ?? []
            }
            // A birth time cannot be set, so this pass precedes its backup. The worker's test has
            // the same hash.
            let found = moved(start: now + 600, pass: now - 600)
            let unchanged = moved(start: now + 600, pass: now + 600)
            let created = moved(start: now - 600, pass: now - 600)
            #expect(found.contains(429_991_162))
            #expect(unchanged.isEmpty && created.isEmpty)
        }
    }

    @Test func namesHaveTheSameBucketsAsInTheWorker() {
        var names = NameCounts(beforeSeconds: 0)
        names.add([0xc3, 0xa4, 0xe4, 0xa4, 0x78])
        #expect(names.buckets[1806] == 1)
    }

    @Test func doubtfulBackupsAreReportedAndExpire() async throws {
        let site = try await BackupSite()
        let plan = try BackupSite.expiringPlan()
        try await BackupRecords.update(site) { $0.plans[plan.key] = plan }
        for files: Int64 in [25, 5] {
            site.state.withLock {
                $0.report = BackupReport(.done)
                $0.report.saved = BackupTotals(files: files, size: 0)
            }
            _ = await site.runner().advance(try await site.begin(), site)
        }
        let records = try await site.records
        #expect(records.plans[plan.key]?.backupFailure?.isDoubtful == true)
        #expect(records.plans[plan.key]?.baseline?.files == 25)
        #expect(records.policies(of: "offsite").map(\.origin) == ["\(BackupSite.volume.id)"])
    }

    @Test func aFullReadIsPeriodicAndFollowsAFailedDrillOnce() throws {
        var plan = try BackupSite.expiringPlan()
        plan.fullSeconds = 0
        #expect(!plan.needsFullRead(at: 10))
        #expect(plan.needsFullRead(at: BackupLimits.fullReadSeconds))
        plan.drillFailure = BackupOutcome(.failed, "", at: 5)
        #expect(plan.needsFullRead(at: 10))
        plan.fullSeconds = 6
        #expect(!plan.needsFullRead(at: 10))
    }

    @Test func anOperatorUsesOnlyTheTargetsOfTheVolume() async throws {
        let site = try await BackupSite()
        var call = RouteCall(caller: "ann", parameters: ["volume": "gv0"])
        call.isAdmin = false
        let route = BackupRoutes.all.first { $0.description.name == "VolumeBackupCreate" }
        do {
            _ = try await route?.plan?(BackupStartReq(), call, site)
            Issue.record("the operator may use any target")
        } catch { #expect(error is GD2Error) }
        let plan = try BackupSite.expiringPlan()
        try await BackupRecords.update(site) { $0.plans[plan.key] = plan }
        _ = try await route?.plan?(BackupStartReq(), call, site)
    }
}
