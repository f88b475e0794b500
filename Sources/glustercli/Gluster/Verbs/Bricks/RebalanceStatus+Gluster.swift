import CLIClient
import CLICommands
import GD2Error
import RESTAPI

extension GlusterCluster {
    /// Returns the status of a rebalance or brick removal with glusterd's node names, or nil if
    /// the volume has no such task.
    func migration(_ request: APIRequest<RebalanceStatus>) async throws -> RebalanceStatus? {
        let status: RebalanceStatus
        do { status = try await get(request) } catch let error as GD2Error
            where error.code == .notFound
        { return nil }
        return status.naming(try await hosts())
    }
}

/// Follows `gf_cli_print_rebalance_status` in GlusterFS's cli/src/cli-rpc-ops.c, and
/// `cli_xml_output_vol_rebalance_status` in cli-xml-output.c.
extension RebalanceStatus {
    /// Returns the `gf_defrag_status_t` value (GlusterFS's rpc/xdr/src/cli1-xdr.x) and its label.
    static func number(_ state: String, _ isLayout: Bool) -> (Int, String) {
        switch state {
        case running: isLayout ? (5, "fix-layout in progress") : (1, "in progress")
        case stopped: isLayout ? (6, "fix-layout stopped") : (2, "stopped")
        case completed: isLayout ? (7, "fix-layout completed") : (3, "completed")
        case failed: isLayout ? (8, "fix-layout failed") : (4, "failed")
        case RebalanceNode.unknown: (11, "unknown")
        default: (0, "not started")
        }
    }

    /// The number and label of the task's combined state.
    var glusterTaskState: (Int, String) { glusterState(state) }

    var isRemoval: Bool { command == "remove-brick" }

    /// The status once the running nodes have stopped.
    var afterStop: RebalanceStatus {
        var nodes = nodes
        for index in nodes.indices where nodes[index].status == Self.running {
            nodes[index].status = Self.stopped
            nodes[index].leftSeconds = "0"
        }
        return RebalanceStatus(volume: volume, id: id, command: command, nodes: nodes)
    }

    /// Renames the nodes by peer ID. Scripts read the first row, so this node comes first and
    /// unreachable nodes come last.
    func naming(_ hosts: [String: String]) -> RebalanceStatus {
        var status = self
        for (index, node) in nodes.enumerated() {
            status.nodes[index].name = hosts[node.peerID] ?? node.name
        }
        func rank(_ node: RebalanceNode) -> Int {
            node.status == RebalanceNode.unknown ? 2 : node.name == "localhost" ? 0 : 1
        }
        status.nodes.sort { (rank($0), $0.name) < (rank($1), $1.name) }
        return status
    }

    var glusterTable: String {
        var table = self
        table.nodes = glusterNodes
        for index in table.nodes.indices {
            table.nodes[index].leftSeconds = "0"
            if resetBy != nil { table.nodes[index].status = glusterTaskState.1 }
        }
        // A reset rebalance has the full table, even after fix-layout.
        if resetBy != nil { table.command = "start" }
        return table.text(of: nil) + estimate
    }

    var glusterXML: [XML] {
        let rows = glusterNodes
        let all = rows.map { node in
            let names = [XML("nodeName", node.name), XML("id", node.peerID)]
            return XML("node", names + numbers([node], node.status))
        }
        return [XML("nodeCount", rows.count)] + all + [XML("aggregate", numbers(rows, state))]
    }

    private func glusterState(_ state: String) -> (Int, String) {
        guard let resetBy else { return Self.number(state, command == "fix-layout") }
        return (resetBy == "replace-brick" ? 9 : 10, "reset due to \(resetBy)")
    }

    /// A file that a removal skips stays on the leaving brick, so it counts as a failure.
    private var glusterNodes: [RebalanceNode] {
        guard isRemoval else { return nodes }
        return nodes.map { node in
            var node = node
            let failures = (UInt64(node.failures) ?? 0) &+ (UInt64(node.skipped) ?? 0)
            node.failures = "\(failures)"
            node.skipped = "0"
            return node
        }
    }

    private var longestRunSeconds: Int { nodes.compactMap { Int($0.runSeconds) }.max() ?? 0 }

    /// The line below the table, or an empty string if no files are being migrated.
    private var estimate: String {
        let left = nodes.compactMap { Int($0.leftSeconds) }.max() ?? 0
        if left > 0 {
            let time = Self.time("\(left)")
            let margin = String(repeating: " ", count: max(0, 14 - time.count))
            return "Estimated time left for rebalance to complete : \(margin)\(time)\n"
        }
        guard command != "fix-layout", nodes.contains(where: { $0.status == Self.running }) else {
            return ""
        }
        return longestRunSeconds > 600
            ? "Rebalance estimated time unavailable. Please try again later.\n"
            : "The estimated time for rebalance to complete will be unavailable for the first 10 "
                + "minutes.\n"
    }

    private func numbers(_ nodes: [RebalanceNode], _ state: String) -> [XML] {
        let sum = { (part: KeyPath<RebalanceNode, String>) in
            nodes.reduce(UInt64(0)) { $0 &+ (UInt64($1[keyPath: part]) ?? 0) }
        }
        let (number, word) = glusterState(state)
        let longest = nodes.compactMap { Int($0.runSeconds) }.max() ?? 0
        return [
            XML("files", sum(\.files)), XML("size", sum(\.size)), XML("lookups", sum(\.lookups)),
            XML("failures", sum(\.failures)), XML("skipped", sum(\.skipped)),
            XML("status", number), XML("statusStr", word), XML("runtime", "\(longest).00"),
        ]
    }
}
