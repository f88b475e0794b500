import ArgumentParser
import CLIClient
import FeatureAPI
import RESTAPI

struct SnapshotDeleteCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "delete", abstract: "Delete a snapshot.",
        discussion: """
            Example: glustercli snapshot delete before-upgrade --yes
            Nodes that are down delete their part of the snapshot when they come back online.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Argument(help: "The snapshot's name.", completion: .snapshots) var name: String

    func run() async throws {
        try await running {
            try await common.apply(
                API.snapshotDelete(name), change, confirming: "Delete snapshot \(name)?",
                outcome: "snapshot \(name) deleted")
        }
    }
}
