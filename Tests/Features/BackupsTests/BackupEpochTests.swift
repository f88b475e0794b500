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
