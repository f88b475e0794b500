package import FeatureAPI

/// Uses gluster's layout (cli/src/cli-rpc-ops.c, cmd_profile_volume_brick_out), because scripts
/// parse it.
extension BrickProfileInfo {
    package func text(isCleared: Bool) -> String {
        let title = "Brick: \(name)"
        var lines = [title, String(repeating: "-", count: title.count)]
        if let message {
            lines += [message, ""]
        } else if isCleared {
            lines += ["Cleared stats.", ""]
        } else {
            lines += [cumulative, interval].compactMap { $0?.lines }.flatMap(\.self)
        }
        return lines.map { $0 + "\n" }.joined()
    }
}

extension ProfileStats {
    fileprivate var lines: [String] {
        [interval == "-1" ? "Cumulative Stats:" : "Interval \(interval) Stats:"] + blockLines
            + callLines + [
                " ",
                "Duration".right(12) + ": \(duration) seconds",
                "Data Read".right(12) + ": \(dataRead) bytes",
                "Data Written".right(12) + ": \(dataWritten) bytes",
                " ",
            ]
    }

    /// Three block sizes per line.
    private var blockLines: [String] {
        stride(from: 0, to: blocks.count, by: 3).flatMap { start -> [String] in
            let group = blocks[start..<min(start + 3, blocks.count)]
            let lines = [
                "Block Size:".right(14) + group.map { "\($0.size)b+ ".right(22) }.joined(),
                "No. of Reads:".right(14) + group.map { "\($0.reads) ".right(22) }.joined(),
                "No. of Writes:".right(14) + group.map { "\($0.writes) ".right(22) }.joined(),
            ]
            return group.count == 3 ? lines + [" "] : lines
        }
    }

    /// Sorted by total time, with the most expensive operation last.
    private var callLines: [String] {
        guard let calls, !calls.isEmpty else { return [] }
        let widths = [10, 13, 13, 13, 14, 11]
        let line = { (cells: [String]) in
            zip(cells, widths).map { $0.right($1) }.joined(separator: " ")
        }
        let sorted = calls.sorted {
            (Double($0.value.percentage) ?? 0, $0.key) < (Double($1.value.percentage) ?? 0, $1.key)
        }
        return [
            line([
                "%-latency", "Avg-latency", "Min-Latency", "Max-Latency", "No. of calls", "Fop",
            ]),
            line(["---------", "-----------", "-----------", "-----------", "------------", "----"]
            ),
        ]
            + sorted.map { name, call in
                let times = [call.average, call.shortest, call.longest].map { "\($0.fixed) ns" }
                return line([call.percentage.fixed] + times + [call.hits, name])
            }
    }
}

extension String {
    fileprivate func right(_ width: Int) -> String {
        String(repeating: " ", count: max(0, width - count)) + self
    }

    /// With two decimals.
    fileprivate var fixed: String { (Double(self) ?? 0).fixed }
}

extension Double {
    /// With two decimals.
    var fixed: String {
        guard isFinite, magnitude < 1e15 else { return "\(self)" }
        let cents = Int64((magnitude * 100).rounded())
        let rest = cents % 100
        return "\(self < 0 ? "-" : "")\(cents / 100).\(rest < 10 ? "0" : "")\(rest)"
    }
}
