/// The result of a health check of the cluster.
public struct DoctorInfo: Hashable, Sendable, Codable {
    /// Name of the responding node.
    public var node: String
    /// Number of checks that were made.
    public var checks: Int
    /// The problems that were found, errors first.
    public var findings: [FindingInfo]
    /// Suggestions that do not affect health. Absent if there are none.
    public var notes: [FindingInfo]?
    /// The health and capacity of each volume, by name.
    public var volumes: [VolumeHealthInfo]?

    public init(node: String, checks: Int, findings: [FindingInfo]) {
        self.node = node
        self.checks = checks
        self.findings = findings
    }
}

/// A problem that a check has found.
public struct FindingInfo: Hashable, Sendable, Codable {
    /// Identifier of the problem, such as `TASK_STUCK`. The operator's manual lists the codes.
    public var code: String
    /// `error` if something is failing now, or `warning` if one more fault would cause a failure.
    /// A suggestion has `note`.
    public var severity: String
    /// Type of the affected object: `cluster`, `node`, `volume`, `brick`, `job` or `credential`.
    public var kind: String
    /// Name of the affected object. Absent for the cluster.
    public var name: String?
    /// Description of the problem.
    public var why: String
    /// The recommended action.
    public var next: String
    /// The command to run next.
    public var command: String
    /// The change that `command` makes. Absent if no action describes it.
    public var fix: FixInfo?
    /// Name of the affected volume, if there is one.
    public var volume: String?
    /// Name of the affected node, if there is one.
    public var node: String?
    /// If this problem follows from another, that problem's `code`, `kind` and `name`, separated
    /// by spaces.
    public var cause: String?

    public init(
        code: String, severity: String, kind: String, name: String?, why: String, next: String,
        command: String
    ) {
        self.code = code
        self.severity = severity
        self.kind = kind
        self.name = name
        self.why = why
        self.next = next
        self.command = command
        volume = kind == "volume" ? name : nil
        node = kind == "node" ? name : nil
    }
}

extension FindingInfo {
    /// Identifies the finding in another finding's `cause`, such as `PEER_SILENT node h3`.
    public var id: String { [code, kind, name].compactMap(\.self).joined(separator: " ") }
}
