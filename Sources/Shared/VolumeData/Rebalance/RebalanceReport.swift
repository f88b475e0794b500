package import RESTAPI

/// The status of one node's rebalance process (dht-rebalance.c, gf_defrag_status_get).
package struct RebalanceReport: Hashable, Sendable, Codable {
    package enum State: String, Sendable, Codable { case running, stopped, completed, failed }

    /// Takes the place of the process's result for a task from an earlier epoch.
    package static let earlierEpochAnswer = ["status": "2", "cause": "earlier-epoch"]

    package var state = State.running
    package var numbers: [String: Int] = [:]
    package var message: String?

    package init(state: State, message: String? = nil) {
        self.state = state
        self.message = message
    }

    package init(_ answer: [String: String]) {
        for key in ["files", "size", "lookups", "skipped", "failures", "run-time", "time-left"] {
            numbers[key] = max(0, answer[key].flatMap { Int($0) } ?? 0)
        }
        // `gf_defrag_status_t`. Values from 5 up are the same states for fix-layout.
        switch answer["status"].flatMap({ Int($0) }) ?? 0 {
        case 2, 6: state = .stopped
        case 3, 7: state = .completed
        case 4, 8: state = .failed
        default: state = .running
        }
        if answer == Self.earlierEpochAnswer {
            message =
                "the store (etcd) was restored, recovered or moved after the migration started; "
                + "start the migration again if it is still needed"
        }
    }

    package func node(_ peer: String, named name: String) -> RebalanceNode {
        let status =
            switch state {
            case .running: RebalanceStatus.running
            case .failed: RebalanceStatus.failed
            case .stopped: RebalanceStatus.stopped
            case .completed: RebalanceStatus.completed
            }
        var node = RebalanceNode(peerID: peer, name: name, status: status, message: message)
        let text = { (key: String) in "\(numbers[key] ?? 0)" }
        node.files = text("files")
        node.size = text("size")
        node.lookups = text("lookups")
        node.skipped = text("skipped")
        node.failures = text("failures")
        node.runSeconds = text("run-time")
        node.leftSeconds = text("time-left")
        return node
    }
}
