import RESTAPI
import Testing

@testable import BrickService
@testable import VolumeData

@Suite struct EarlierRunsTests {
    private let failed = RebalanceReport(["status": "4", "failures": "1"])
    private let gone = RebalanceReport(state: .running, message: "it does not run")

    @Test func countsAddUpOverRuns() {
        var runs = EarlierRuns()
        runs.add(RebalanceReport(["status": "3", "files": "14", "size": "700"]))
        let last = ["status": "3", "files": "0", "size": "0", "skipped": "1"]
        let total = RebalanceReport(runs.total(with: last)).numbers
        #expect([total["files"], total["size"], total["skipped"]] == [14, 700, 1])
        let running = RebalanceReport(["status": "1", "files": "2"])
        #expect(runs.report(with: running, log: "r.log").numbers["files"] == 16)
    }

    @Test func aRemovalIsNotRepeatedForever() {
        var runs = EarlierRuns()
        for _ in 0..<EarlierRuns.repeatsMax {
            runs.add(failed)
            #expect(runs.mayRepeat)
            runs.add(RebalanceReport(["status": "3", "files": "1"]))
        }
        #expect(!runs.mayRepeat)
    }

    @Test func repeatedFailuresAreReportedUntilARunIsStable() {
        var runs = EarlierRuns()
        for _ in 0..<EarlierRuns.failuresMax {
            #expect(runs.report(with: failed, log: "r.log").state == .running)
            runs.add(failed)
        }
        let node = runs.report(with: gone, log: "r.log").node("1", named: "h1")
        #expect(node.failures == "1" && node.message?.contains("r.log") == true)
        #expect(RebalanceStatus(volume: "v", id: "1", command: "", nodes: [node]).state == "failed")
        let lasting = RebalanceReport(["status": "1", "run-time": "90"])
        #expect(runs.report(with: lasting, log: "r.log").state == .running)
    }
}
