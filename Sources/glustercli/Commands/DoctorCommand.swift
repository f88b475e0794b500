import ArgumentParser
import CLIClient
import Formats
import RESTAPI

struct DoctorCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "doctor",
        abstract: "Diagnose problems in the cluster and suggest fixes.",
        discussion: """
            Example:
              glustercli doctor
              glustercli doctor -o json
            docs/operators/doctor.md explains each problem code in the output.
            Exit status: 0 if no problems are found, 1 if there are warnings or errors. For other \
            exit statuses, see glustercli --help.
            """)
    @OptionGroup var common: CommonOptions

    func run() async throws {
        try await running {
            let found = try await common.client.get(API.doctor())
            try render(found, as: common.output, names: found.findings.map(\.code)) {
                DoctorText.text(found)
            }
            guard found.findings.isEmpty else { throw ExitCode(ExitStatus.failed.rawValue) }
        }
    }
}

/// Formats the findings for display.
enum DoctorText {
    static func text(_ found: DoctorInfo) -> String {
        let checks = "(\(found.checks) checks, as seen by \(found.node))"
        let notes = (found.notes ?? []).map(FindingText.text).joined()
        guard !found.findings.isEmpty else { return notes + "no problems found \(checks)\n" }
        let count = found.findings.count { $0.cause != nil }
        let effects = count == 0 ? "" : ", plus \(count.counted("resulting problem"))"
        return FindingText.problems(found.findings).joined() + notes
            + "\(FindingText.counts(found.findings))\(effects) \(checks)\n"
    }
}
