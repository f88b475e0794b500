import CLIClient
import FeatureAPI
import Formats
import RESTAPI

/// Formats repair and what-if results for display.
enum RepairText {
    static func status(_ info: RepairInfo) -> String {
        guard let config = info.config else {
            return "automatic repair is disabled; to enable it, run glustercli repair enable\n"
        }
        let state =
            switch info.state {
            case .disabled: "is disabled"
            case .idle: "is idle"
            case .waiting: "is waiting"
            case .rebuilding: "is rebuilding \(info.rebuilding.count.counted("brick"))"
            case .stopped: "has stopped"
            }
        var settings = ["starts \(TimeText.short(Int64(config.afterSeconds))) after a failure"]
        if let count = config.atOnce { settings.append("\(count.counted("brick")) at a time") }
        if let node = info.node { settings.append("managed by node \(node)") }
        var text = "automatic repair \(state) (\(settings.joined(separator: ", ")))\n"
        if let reason = info.reason { text += reason.onOneLine + "\n" }
        if let next = info.next, let command = info.command { text += "\(next): \(command)\n" }
        let failures = info.failures.map { failure in
            let left = Int64(failure.secondsLeft)
            return [
                failure.name, "\(failure.bricks)", left == 0 ? "now" : "in \(TimeText.short(left))",
                failure.cause.onOneLine,
            ]
        }
        let rebuilds = info.rebuilding.map { [$0.volume, $0.brick, $0.to ?? "-"] }
        return text + section(["FAILED", "BRICKS", "DUE", "CAUSE"], failures)
            + section(["VOLUME", "REPLACED BRICK", "HEALING ON"], rebuilds)
    }

    static func plan(_ plan: RepairPlanInfo) -> String {
        guard !plan.bricks.isEmpty else { return "no bricks are on failed nodes or devices\n" }
        let rows = plan.bricks.map {
            [$0.volume, $0.brick, $0.to ?? "-", $0.blocker?.onOneLine ?? "-"]
        }
        let stop =
            plan.blocker.map { "automatic repair is currently blocked: \($0.onOneLine)\n" } ?? ""
        let losses: String = (plan.losses ?? []).map { "\($0.text)\n" }.joined()
        let table = Table(headers: ["VOLUME", "BRICK", "TO", "BLOCKED BY"], rows: rows)
        return table.text + losses + stop
    }

    static func whatIf(_ info: WhatIfInfo) -> String {
        let failure = info.failure.onOneLine
        guard !info.volumes.isEmpty else {
            return "a failure of \(failure) would not affect any started volume\n"
        }
        let unavailable = info.volumes.count { $0.after == "unavailable" }
        let rows = info.volumes.map {
            [
                $0.name, $0.before, $0.after, "\($0.toleratedFailures)", $0.rebuild.rawValue,
                $0.reason?.onOneLine ?? "-",
            ]
        }
        return "a failure of \(failure) would leave \(unavailable.counted("volume")) unavailable "
            + "and \(info.volumes.count - unavailable) degraded\n"
            + section(["VOLUME", "NOW", "AFTER", "TOLERATES", "REBUILD", "REASON"], rows)
    }

    private static func section(_ headers: [String], _ rows: [[String]]) -> String {
        rows.isEmpty ? "" : "\n" + Table(headers: headers, rows: rows).text
    }
}
