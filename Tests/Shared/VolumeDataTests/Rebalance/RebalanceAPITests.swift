import RESTAPI
import Testing

@Suite struct RebalanceAPITests {
    @Test(
        arguments: [
            (["completed", "completed"], "completed"),
            (["completed", "in progress"], "in progress"),
            (["completed", "stopped"], "stopped"), (["completed", "unknown"], "in progress"),
            (["stopped", "in progress"], "in progress"), (["unknown"], "in progress"),
        ])
    func aRebalanceIsCompleteWhenAllNodesAre(states: [String], state: String) {
        let nodes = states.map { RebalanceNode(peerID: "1", name: "h1", status: $0) }
        #expect(
            RebalanceStatus(volume: "gv0", id: "a", command: "start", nodes: nodes).state == state)
    }
}
