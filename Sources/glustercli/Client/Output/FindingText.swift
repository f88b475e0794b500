import Formats
package import RESTAPI

/// Formats findings for display.
package enum FindingText {
    package static func text(_ finding: FindingInfo) -> String {
        "\(line(finding))\n    \(finding.next): \(finding.command)\n"
    }

    /// Returns the text of each finding that has no cause, followed by its consequences.
    package static func problems(_ findings: [FindingInfo], consequences limit: Int = .max)
        -> [String]
    {
        var byCause = Dictionary(grouping: findings) { $0.cause ?? "" }
        return findings.filter { $0.cause == nil }.map { finding in
            let all = byCause.removeValue(forKey: finding.id) ?? []
            let lines = all.prefix(limit).map(line)
            let more = all.count > limit ? ["and \(all.count - limit) more"] : []
            return text(finding) + (all.isEmpty ? "" : "    as a result:\n")
                + (lines + more).map { "      \($0)\n" }.joined()
        }
    }

    /// `1 error and 2 warnings`. Consequences are not counted.
    package static func counts(_ findings: [FindingInfo]) -> String {
        let causes = findings.filter { $0.cause == nil }
        let errors = causes.count { $0.severity == "error" }
        return "\(errors.counted("error")) and \((causes.count - errors).counted("warning"))"
    }

    private static func line(_ finding: FindingInfo) -> String {
        "\(finding.severity) \(finding.id): \(finding.why)"
    }
}
