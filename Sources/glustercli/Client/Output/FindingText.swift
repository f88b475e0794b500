import Formats
package import RESTAPI

/// Formats findings for display.
package enum FindingText {
    package static func text(_ finding: FindingInfo) -> String {
        let object = [finding.kind, finding.name].compactMap(\.self).joined(separator: " ")
        return """
            \(finding.severity) \(finding.code) \(object): \(finding.why)
                \(finding.next): \(finding.command)

            """
    }

    /// `1 error and 2 warnings`
    package static func counts(_ findings: [FindingInfo]) -> String {
        let errors = findings.count { $0.severity == "error" }
        return "\(errors.counted("error")) and \((findings.count - errors).counted("warning"))"
    }
}
