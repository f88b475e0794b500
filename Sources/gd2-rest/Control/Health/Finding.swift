import Feature
import RESTAPI

/// A problem that doctor reports.
struct Finding: Hashable, Sendable {
    enum Severity: String, Hashable, Sendable, CaseIterable {
        /// Something is failing now.
        case error
        /// Something is at risk of failing.
        case warning
    }

    /// The affected object.
    enum Object: Hashable, Sendable {
        case cluster
        case node(String)
        case volume(String)
        /// `HOST:/PATH`.
        case brick(String)
        case job(String)
    }

    var code: HealthCode
    var severity: Severity
    var object: Object
    /// A clause that can follow the object's name and a colon.
    var why: String
    /// The advice. It is printed before a colon and `command`.
    var next: String
    /// A command that fixes the problem or shows more detail.
    var command: String
    /// The affected volume and node, where `object` does not name them.
    var volume: String?
    var node: String?
    /// The change that `command` makes.
    var fix: FixInfo?
}

extension Finding {
    init(
        code: HealthCode, severity: Severity, object: Object, why: String, next: String,
        remedy: Remedy
    ) {
        self.init(
            code: code, severity: severity, object: object, why: why, next: next,
            command: remedy.command, fix: remedy.fix)
    }
}

/// The results of doctor's checks. A pure function of the facts.
struct Diagnosis: Hashable, Sendable {
    /// Sorted by severity (errors first), then by code, then by object.
    private(set) var findings: [Finding] = []
    /// The number of checks: one for each code and each object that it can apply to.
    private(set) var checks = 0

    init(of facts: HealthFacts) {
        examineStore(facts)
        examineNodes(facts)
        examineVolumes(facts)
        let order = Dictionary(
            uniqueKeysWithValues: HealthCode.allCases.enumerated().map { ($1, $0) })
        findings.sort { one, other in
            let left = (one.severity == .error ? 0 : 1, order[one.code] ?? 0, "\(one.object)")
            let right = (
                other.severity == .error ? 0 : 1, order[other.code] ?? 0, "\(other.object)"
            )
            return left < right
        }
    }

    /// Counts a check and records its finding. `finding` is nil if the check passed.
    mutating func check(_ finding: Finding?) {
        checks += 1
        if let finding { findings.append(finding) }
    }
}
