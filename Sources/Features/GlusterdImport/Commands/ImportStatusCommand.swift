import ArgumentParser
import CLIClient
import FeatureAPI
import RESTAPI

struct ImportStatusCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "status", abstract: "Show which nodes have moved to gd2, and the next step.",
        discussion: """
            Example:
              glustercli import status
            """)
    @OptionGroup var common: CommonOptions

    func run() async throws {
        try await running {
            try await Self.show(common)
        }
    }

    static func show(_ common: CommonOptions) async throws {
        let check = try await common.client.get(API.importCheck())
        try render(check.nodes, as: common.output, names: check.nodes.map(\.node)) { text(check) }
    }

    private static func text(_ check: ImportCheck) -> String {
        let nodes = check.nodes
        guard nodes.contains(where: { $0.converted || $0.running || $0.waiting }) else {
            return "no import is in progress\n"
        }
        let rows = nodes.map {
            [$0.node, $0.running ? "glusterd" : $0.waiting ? "glusterd (down)" : "gd2"]
        }
        let next =
            if let left = nodes.first(where: \.waiting) {
                "Volumes cannot be changed during the import. "
                    + "Next, run this command on \(left.node): glustercli import start"
            } else if nodes.contains(where: \.converted) {
                "All nodes have moved to gd2. Once you are sure that you will not "
                    + "switch back to glusterd, run glustercli import finish"
            } else {
                "No import is in progress. To migrate from glusterd, run glustercli import start"
            }
        return Table(headers: ["NODE", "MANAGED BY"], rows: rows).text + next + "\n"
    }
}
