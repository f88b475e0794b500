import FeatureModel
import GlusterModel
import Testing

@testable import FeatureControl

@Suite struct BackupDrillTests {
    private let run = BackupRun(.drill, target: "offsite", volume: nil, action: "drill")
    private let passed = BackupOutcome(.done, "", at: 2)
    private let failed = BackupOutcome(.failed, "bad", at: 1)

    @Test func damageStaysUntilTheSamePartPasses() async throws {
        var records = try await BackupSite().records
        var (damage, other, same) = (DrillFindings(), DrillFindings(), DrillFindings())
        damage.damaged = RepositoryPart(number: 2, count: 3)
        (other.passed, same.passed) = (RepositoryPart(number: 1, count: 3), damage.damaged)
        _ = records.recordDrill(run, damage, failed)
        #expect(records.targets["offsite"]?.isCheckDue(at: 100_000) == false)
        let later: [DrillFindings?] = [nil, other, same]
        let states = later.map { records.recordDrill(run, $0, passed).state }
        #expect(states == [.failed, .failed, .done])
        #expect(records.targets["offsite"]?.checkedPart == same.passed)
    }

    @Test func aMissingFileStaysUntilTheNextBackup() async throws {
        var records = try await BackupSite().records
        records[nil, "offsite"].good = GoodBackup(run: "a", origin: "o", seconds: 0)
        var found = DrillFindings()
        found.incompleteRun = "a"
        _ = records.recordDrill(run, found, failed)
        let repeated = records.recordDrill(run, DrillFindings(), passed)
        records[nil, "offsite"].good?.run = "b"
        let next = records.recordDrill(run, DrillFindings(), passed)
        #expect(repeated.state == .failed)
        #expect(next.state == .done)
    }
}
