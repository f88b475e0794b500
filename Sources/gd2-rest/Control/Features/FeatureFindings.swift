import Feature
import GlusterModel
import RESTAPI

/// Collects the features' findings for doctor.
struct FeatureFindings: Sendable {
    let features: [ControlPart]
    let core: FeatureCore

    struct Found: Sendable {
        var checks = 0
        var findings: [FeatureFinding] = []
    }

    /// Examines all features concurrently. Queries to nodes use the read timeout.
    func all() async -> Found {
        var core = core
        core.callTimeout = core.nodes.local.waits.read
        let readCore = core
        return await withTaskGroup(of: [FeatureFinding].self) { group in
            for case let examine? in features.map(\.examine) {
                group.addTask { await examine(readCore) }
            }
            var found = Found()
            for await findings in group {
                found.checks += 1
                found.findings += findings
            }
            found.findings.sort { ($0.code, $0.volume) < ($1.code, $1.volume) }
            return found
        }
    }
}

extension DoctorInfo {
    /// Keeps errors before warnings and, within each severity, core findings before feature
    /// findings.
    mutating func add(_ found: FeatureFindings.Found) {
        checks += found.checks
        add(findings: found.findings.map(FindingInfo.init))
    }

    mutating func add(findings more: [FindingInfo]) {
        let all = findings + more
        let error = Finding.Severity.error.rawValue
        findings = all.filter { $0.severity == error } + all.filter { $0.severity != error }
    }
}

extension FindingInfo {
    init(_ finding: FeatureFinding) {
        let severity: Finding.Severity = finding.isError ? .error : .warning
        self.init(
            code: finding.code, severity: severity.rawValue, kind: "volume",
            name: finding.volume.description, why: finding.why, next: finding.next,
            command: finding.command)
    }
}
