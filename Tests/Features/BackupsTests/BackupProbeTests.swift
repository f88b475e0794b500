import Feature
import FeatureModel
import Glibc
import GlusterModel
import Synchronization
import TemporaryFolder
import Testing

@testable import FeatureControl
@testable import FeatureNode

@Suite struct BackupProbeTests {
    @Test(arguments: [false, true])
    func aDrillFailsOnlyIfABrickConfirmsTheAge(isOld: Bool) async throws {
        let site = try await BackupSite()
        site.state.withLock { $0.oldPaths = isOld ? ["/a"] : [] }
        var report = BackupReport(.done)
        report.drill = DrillFindings()
        report.drill?.suspects = DrillSuspects(
            id: "1", backup: GoodBackup(run: "r", origin: "o", seconds: 0), paths: ["/a"])
        let run = BackupRun(.drill, target: "offsite", volume: BackupSite.volume.id, action: "")
        let step = BackupStep(run: run, runner: site.runner(), core: site)
        let result = try await step.confirmingSuspects(of: report)
        #expect((result.state == .failed) == isOld)
        #expect((result.drill?.incompleteRun == "r") == isOld)
    }

    @Test(arguments: ["features.quota", "server.root-squash"], [false, true])
    func anExemptRestoreStopsAtTheReserve(key: String, isFull: Bool) async throws {
        let site = try await BackupSite()
        site.state.withLock {
            $0.volumes[0].options[key] = "on"
            $0.fullBricks = isFull ? [1] : []
        }
        var run = BackupRun(.restore, target: "offsite", volume: BackupSite.volume.id, action: "")
        run.restore = BackupRun.Restore(path: try #require(VolumePath("/")), label: "restored")
        run.restore?.isPrepared = true
        let stop = try await BackupStep(run: run, runner: site.runner(), core: site).stopAtReserve()
        #expect((stop != nil) == isFull)
    }

    @Test func aProbeFollowsNoLinks() throws {
        try TemporaryFolder.with { folder in
            let root = "\(folder)"
            mkdir(root + "/a", 0o700)
            close(creat(root + "/a/1", 0o600))
            _ = symlink("a", root + "/link")
            let found = ["/a/1", "/a/2", "/link", "/link/1", "/a/../a/1"].filter {
                BackupProbes.changeTime(of: $0, in: root) != nil
            }
            #expect(found == ["/a/1", "/link"])
        }
    }

    @Test func theReserveIsASizeOrAPercentage() throws {
        try TemporaryFolder.with { folder in
            let root = "\(folder)"
            let full = ["0", "0.0001%", "900PB"].filter { BackupProbes.isFull(root, reserve: $0) }
            #expect(full == ["900PB"])
        }
    }
}
