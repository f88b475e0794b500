import Feature
import RESTAPI
import Testing

@testable import RESTControl

@Suite struct ProgressTests {
    @Test(arguments: [
        ("in progress", "250", "0", 62), ("in progress", "5000", "0", 99),
        ("in progress", "250", "200", 87), ("unknown", "0", "0", 50), ("completed", "0", "0", 100),
    ])
    func progressReaches100PercentOnlyOnCompletion(
        state: String, scanned: String, secondsLeft: String, percent: Int
    ) {
        var node = RebalanceNode(peerID: "b", name: "h2", status: state)
        (node.lookups, node.runSeconds, node.leftSeconds) = (scanned, "600", secondsLeft)
        let status = RebalanceStatus(
            volume: "gv0", id: "", command: "start",
            nodes: [RebalanceNode(peerID: "a", name: "h1", status: "completed"), node])
        #expect(RebalanceProgress.progress(status, files: ["b": 1_000]).percent == percent)
    }
}
