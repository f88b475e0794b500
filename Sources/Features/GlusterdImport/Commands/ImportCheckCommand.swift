import ArgumentParser
import CLIClient
import FeatureAPI
import Formats
import RESTAPI

struct ImportCheckCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "check",
        abstract: "Check whether glusterd's volumes can be imported, and list any problems.",
        discussion: """
            Example:
              glustercli import check
              glustercli import check -o json
            Reads glusterd's files on all nodes and changes nothing. It also warns about \
            settings, scripts and services that will stop working with gd2.
            Exit status: 0 if there are no problems, 1 if there are errors or warnings. Any other \
            status means that the check could not run. docs/operators/import.md explains each \
            finding code.
            """)
    @OptionGroup var common: CommonOptions

    func run() async throws {
        try await running {
            let check = try await common.client.get(API.importCheck())
            try render(check, as: common.output, names: check.volumes.map(\.name)) {
                ImportText.text(check)
            }
            guard check.findings.isEmpty else { throw ExitCode(ExitStatus.failed.rawValue) }
        }
    }
}

enum ImportText {
    static func text(_ check: ImportCheck) -> String {
        let nodes = check.nodes.filter { $0.glusterdID != nil }
        guard !nodes.isEmpty else {
            return check.findings.map(FindingText.text).joined()
                + "nothing to import: no gd2 node has a glusterd configuration\n"
        }
        let table = Table(
            headers: ["VOLUME", "LAYOUT", "BRICKS", "STATE", "OPTIONS", "READY"],
            rows: check.volumes.map { volume in
                [
                    volume.name, volume.layout ?? "?", "\(volume.bricks)", volume.state ?? "?",
                    "\(volume.options)",
                    volume.imported ? "imported" : volume.ready ? "yes" : "no",
                ]
            }
        ).text
        return (check.volumes.isEmpty ? "" : table + "\n")
            + check.findings.map(FindingText.text).joined() + summary(check, nodes) + "\n"
    }

    private static func summary(_ check: ImportCheck, _ nodes: [ImportNode]) -> String {
        let left = check.volumes.filter { !$0.imported }
        guard !left.isEmpty || check.volumes.isEmpty else { return "all volumes are imported" }
        return "\(FindingText.counts(check.findings)); "
            + "\(left.count(where: \.ready)) of \(left.count.counted("volume")) "
            + "can be imported (\(nodes.count.counted("node")) checked)"
    }
}
