import GD2Error
import RESTAPI
import Testing

@testable import GlusterFront

/// The expected output comes from glusterd 10.3.
struct BrickVerbTests {
    private func status(_ command: String, _ states: [String]) -> RebalanceStatus {
        let nodes = states.enumerated().map { index, state in
            var node = RebalanceNode(peerID: "\(index)", name: "h\(index)", status: state)
            node.failures = "1"
            node.skipped = "2"
            return node
        }
        return RebalanceStatus(volume: "gv0", id: "a", command: command, nodes: nodes)
    }

    private func text(_ xml: [XML]) -> String { xml.map { $0.written(0) }.joined() }

    @Test(arguments: [["replica", "2", "arbiter", "1"], ["replica", "4", "arbiter", "1"]])
    func addBrickRejectsInvalidCounts(counts: [String]) {
        #expect(throws: GD2Error.self) {
            _ = try GlusterVerb.expansion(counts + ["h1:/b"], force: false)
        }
    }

    @Test func removalErrorNamesTheAction() {
        let refusal = GlusterVerb.removalRefusal(Refusal("no"), ["gv0", "h1:/b", "force"])
        #expect(refusal.line == "volume remove-brick commit force: failed: no")
        #expect(text(refusal.xml) == "<volRemoveBrick/>\n")
    }

    @Test func rebalanceErrorDependsOnTheAction() {
        let start = GlusterVerb.rebalanceRefusal(
            Refusal("no"), ["gv0", "fix-layout", "start"], isXML: true)
        #expect(start.status == 0)
        #expect(start.line == "volume rebalance: gv0: failed: no")
        #expect(text(start.xml) == "<volRebalance>\n  <op>4</op>\n</volRebalance>\n")
        let stop = GlusterVerb.rebalanceRefusal(Refusal("no"), ["gv0", "stop"], isXML: true)
        #expect(text(stop.xml) == "<cliOp>volRebalance</cliOp>\n<output>no</output>\n")
        #expect(stop.status == 1)
    }

    @Test func stoppedRemovalCountsSkippedFilesAsFailures() {
        let running = status("remove-brick", ["in progress", "completed"])
        let reply = GlusterVerb.removalReply(running, isStopped: true)
        let aggregate = reply.xml.first?.children.last?.children ?? []
        #expect(aggregate.map(\.text) == ["0", "0", "0", "6", "0", "2", "stopped", "0.00"])
        #expect(!reply.text.contains("in progress"))
    }

    @Test func unreachableNodeIsListedLastAndIsNotCompleted() {
        let named = status("start", ["unknown", "completed", "completed"])
            .naming(["2": "localhost"])
        #expect(named.nodes.map(\.name) == ["localhost", "h1", "h0"])
        #expect(named.glusterTaskState.1 == "in progress")
        #expect(text(named.glusterXML).contains("<statusStr>unknown</statusStr>"))
    }

    @Test func resetReplacesTheState() {
        var reset = status("fix-layout", ["completed"])
        reset.resetBy = "reset-brick"
        #expect(reset.glusterTaskState.0 == 10)
        #expect(reset.glusterTable.contains(" 2 reset due to reset-brick "))
    }

    @Test func estimateIsShownOnlyWhileFilesMove() {
        var running = status("start", ["in progress"])
        #expect(running.glusterTable.hasSuffix("for the first 10 minutes.\n"))
        running.nodes[0].leftSeconds = "3725"
        #expect(running.glusterTable.hasSuffix("to complete :        1:02:05\n"))
        #expect(!status("start", ["completed"]).glusterTable.contains("stimated"))
    }
}
