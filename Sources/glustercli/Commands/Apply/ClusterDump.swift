import ArgumentParser
import CLIClient
import ClusterFormat
import GD2Error

struct ClusterDump: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "dump", abstract: "Print the cluster's configuration as a cluster file.",
        discussion: """
            Example:
              glustercli cluster dump >cluster.yaml

            The output is YAML for glustercli apply. It contains no secrets, and is not a backup.
            """)

    @OptionGroup var common: CommonOptions

    func run() async throws {
        try await running {
            guard common.output == .table || common.output == .yaml else {
                throw GD2Error(.invalid, "a cluster file is always YAML; omit -o and --fields")
            }
            let dump = ClusterDescription(try await LiveCluster.read(common.client, quotaOf: nil))
            try write(dump.file.yaml)
            for note in dump.notes { writeError("warning: \(note)") }
        }
    }
}
