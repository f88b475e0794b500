import CLIClient
package import RESTAPI

extension RebalanceStatus {
    /// With gluster's columns and wording (cli-rpc-ops.c, gf_cli_print_rebalance_status), because
    /// scripts parse it.
    /// If `command` is not nil, the text ends with that command's "success" line.
    package func text(of command: String? = "rebalance") -> String {
        let isLayout = self.command == "fix-layout"
        let heads =
            isLayout
            ? ["Node", "status", "run time in h:m:s"]
            : [
                "Node", "Rebalanced-files", "size", "scanned", "failures", "skipped", "status",
                "run time in h:m:s",
            ]
        let dashes = isLayout ? [9, 11, 12] : [9, 11, 11, 11, 11, 11, 12, 14]
        let widths = isLayout ? [35, 41, 27] : [40, 16, 13, 13, 13, 13, 20, 18]
        // In gluster's output, some data columns differ in width from their headers.
        let inner = isLayout ? [35, 50, 14] : [40, 16, 13, 13, 13, 13, 20, 14]
        var lines = [heads, dashes.map { String(repeating: "-", count: $0) }].map {
            Self.line($0, widths)
        }
        lines += nodes.map { node in
            let time = Self.time(node.runSeconds)
            if isLayout { return Self.line([node.name, "fix-layout " + node.status, time], inner) }
            return Self.line(
                [
                    node.name, node.files, Self.size(node.size), node.lookups, node.failures,
                    node.skipped, node.status, time,
                ], inner)
        }
        let left = nodes.compactMap { Int($0.leftSeconds) }.max() ?? 0
        if left > 0 {
            lines.append(
                "Estimated time left for rebalance to complete : " + Self.time("\(left)"))
        }
        lines += nodes.compactMap { node in node.message.map { "\(node.name): \($0)" } }
        if let command { lines.append("volume \(command): \(volume): success") }
        return lines.map { $0 + "\n" }.joined()
    }

    /// With `-o name`, the report lists the nodes that have not completed.
    func report(of command: String) -> Report {
        let names = nodes.filter { $0.status != Self.completed }.map(\.name)
        return Report(self, names: names, table: text(of: command))
    }

    private static func line(_ cells: [String], _ widths: [Int]) -> String {
        zip(cells, widths).map { text, width in
            String(repeating: " ", count: max(0, width - text.count)) + text
        }.joined(separator: " ")
    }

    package static func time(_ seconds: String) -> String {
        let seconds = Int(seconds) ?? 0
        let parts = [seconds / 60 % 60, seconds % 60].map { $0 < 10 ? "0\($0)" : "\($0)" }
        return "\(seconds / 3_600):" + parts.joined(separator: ":")
    }

    static func size(_ bytes: String) -> String { glusterSize(Int64(bytes) ?? 0) }
}
