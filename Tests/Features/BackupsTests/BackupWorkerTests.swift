import EventLoops
import FeatureAPI
import FeatureModel
import Formats
import FoundationEssentials
import GD2Error
import Glibc
import GlusterModel
import Synchronization
import TemporaryFolder
import Testing

@testable import FeatureNode

@Suite struct BackupWorkerTests {
    @Test func aResultCountsOnlyAfterTheWorkerHasExited() throws {
        try TemporaryFolder.with { path in
            let directory = WorkerDirectory(path: "\(path)/worker")
            func write(_ report: BackupReport) throws {
                try JSONEncoder().encode(report).write(
                    to: URL(filePath: directory.path + "/report.json"))
            }
            try directory.create(spec: Data())
            #expect(directory.report().state == .running)
            let lock = open(directory.path + "/lock", O_WRONLY | O_CREAT | O_CLOEXEC, 0o600)
            defer { close(lock) }
            try #require(flock(lock, LOCK_EX) == 0)
            unlink(directory.path + "/spec.json")
            try write(BackupReport(.done, "saved"))
            #expect(directory.report().state == .running)
            flock(lock, LOCK_UN)
            #expect(directory.report() == BackupReport(.done, "saved"))
            try write(BackupReport(.running, "reading"))
            #expect(directory.report().state == .dead)
            try Data("{".utf8).write(to: URL(filePath: directory.path + "/report.json"))
            #expect(directory.report().state == .failed)
        }
    }

    @Test func aBackupBecomesOverdueWhileTheStoreIsUnreadable() async {
        var plan = BackupPlan(volume: nil, target: "offsite")
        plan.good = GoodBackup(run: "1", origin: "o", seconds: 0)
        plan.schedule = BackupPlan.Schedule(
            spec: BackupSchedule(every: "1h"), intervalSeconds: 3_600, drillIntervalSeconds: nil,
            sinceSeconds: 0)
        let metrics = BackupMetrics()
        func values(at now: Int64, _ plans: [String: BackupPlan]?) async -> [Double] {
            await metrics.samples(now: now) {
                guard let plans else { throw GD2Error(.unavailable, "down") }
                return plans
            } localName: { _ in
                nil
            }.filter { $0.labels["operation"] != "drill" }.map(\.value)
        }
        // Stale, overdue, failed and the age.
        #expect(await values(at: 0, nil) == [1])
        #expect(await values(at: 60, [plan.key: plan]) == [0, 0, 0, 60])
        #expect(await values(at: 9_000, nil) == [1, 1, 0, 9_000])
        #expect(await values(at: 9_000, [:]) == [])
    }

    @Test func aPollWaitsOnlyWhileTheReportIsUnchanged() async {
        let elapsed = Mutex(Duration.zero)
        let clock = ServiceClock(
            now: { elapsed.withLock { $0 } }, unixMs: { 0 },
            sleep: { pause in elapsed.withLock { $0 += pause } })
        let reading = BackupReport(.running, "reading")
        var request = reading
        request.needsEvidence = true
        for next in [reading, request, BackupReport(.running, "retrying"), BackupReport(.dead)] {
            elapsed.withLock { $0 = .zero }
            let found = await BackupWorkers.nextReport(clock: clock) {
                clock.now() < .seconds(1) ? reading : next
            }
            let hasTimedOut: Bool = clock.now() >= BackupLimits.reportWait
            #expect(found == next)
            #expect(hasTimedOut == (next == reading))
        }
    }

    @Test func aMissingResticIsNamed() throws {
        let error = #expect(throws: GD2Error.self) {
            try BackupWorkers.check { $0.hasSuffix("python3") }
        }
        #expect(error?.message == "restic is not installed; backups require this package")
        try BackupWorkers.check { ["/usr/bin/python3", "/usr/local/bin/restic"].contains($0) }
    }
}
