import Feature
import GD2Error
import GlusterModel
import RESTAPI

/// What the features' checks could not examine in one run.
struct CheckGaps: Sendable {
    /// The findings that explain a failed read of the store.
    private static let storeOutages = ["STORE_SILENT", "NO_QUORUM", "STORE_READ_ONLY"]

    /// The error of each check that could not run, by subject.
    private var errors: [String: GD2Error] = [:]
    private var codes: Set<String> = []
    private var codesByVolume: [String: Set<String>] = [:]

    var isEmpty: Bool { codes.isEmpty && codesByVolume.isEmpty }

    /// The warnings for the cluster's status, which reports a store outage separately.
    var warnings: [String] {
        errors.filter { $0.value.code == .internal }
            .map { "cannot check \($0.key): \($0.value.message)" }.sorted()
    }

    mutating func record(_ result: Result<[FeatureFinding], GD2Error>, of check: HealthCheck) {
        switch result {
        case .success(let findings):
            for finding in findings {
                guard let gap = finding.gap else { continue }
                let hidden = gap.codes ?? check.codes
                if gap.isClusterWide {
                    codes.formUnion(hidden)
                } else {
                    codesByVolume[finding.volume.description, default: []].formUnion(hidden)
                }
            }
        case .failure(let error):
            errors[check.subject] = error
            codes.formUnion(check.codes)
        }
    }

    mutating func record(slowDaemons: Set<String>, on node: String) {
        for daemon in slowDaemons {
            errors[daemon] = GD2Error(.timedOut, "the request timed out, and \(node) is overloaded")
            let hidden: [HealthCode] =
                daemon == "gd2-store" ? HealthCode.allCases : [.programUnresponsive]
            codes.formUnion(hidden.map(\.rawValue))
        }
    }

    mutating func record(slowNodes: [String]) {
        guard let first = slowNodes.min() else { return }
        let nodes = slowNodes.count == 1 ? first : "\(first) and \(slowNodes.count - 1) more"
        errors["the clock, ports and configuration files of \(nodes)"] = GD2Error(
            .timedOut, "the request timed out")
    }

    mutating func recordSkippedNodes() {
        errors["some nodes"] = GD2Error(.timedOut, "the queries timed out before their turn")
    }

    /// True if this problem may exist although the run did not find it.
    func mayHide(_ code: String, ofVolume volume: String?) -> Bool {
        codes.contains(code) || codesByVolume[volume ?? ""]?.contains(code) == true
    }

    /// Returns one finding for all checks that could not run. If `others` has a store outage that
    /// explains every error, that is the finding's cause.
    func finding(among others: [FindingInfo]) -> FindingInfo? {
        guard !errors.isEmpty else { return nil }
        var subjects: [String: [String]] = [:]
        for (subject, error) in errors { subjects[error.message, default: []].append(subject) }
        let clauses: [String] = subjects.map { message, names in
            "cannot check \(names.sorted().joined(separator: ", ")): \(message)"
        }
        var info = FindingInfo(
            code: "NOT_CHECKED", severity: "warning", kind: "cluster", name: nil,
            why: clauses.sorted().joined(separator: "; "),
            next: "problems in these areas may go unreported; to repeat the checks, run",
            command: "glustercli doctor")
        if errors.values.allSatisfy({ $0.code == .unavailable || $0.code == .timedOut }) {
            info.cause = others.first(where: { Self.storeOutages.contains($0.code) })?.id
        }
        return info
    }
}
