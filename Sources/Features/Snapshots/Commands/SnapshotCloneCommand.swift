import ArgumentParser
import CLIClient
import FeatureAPI
import RESTAPI

struct SnapshotCloneCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "clone", abstract: "Create a writable volume from a snapshot.",
        discussion: """
            Example:
              glustercli snapshot clone gv0-test before-upgrade
              glustercli volume start gv0-test
            The clone shares disk space with the snapshot until the clone's files change. You \
            can delete either one without affecting the other.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Argument(help: "The new volume's name.") var volume: String
    @Argument(help: "The snapshot's name.", completion: .snapshots) var snapshot: String

    func run() async throws {
        try await running {
            try await common.apply(
                API.snapshotClone(snapshot, body: SnapCloneReq(name: volume)), change,
                outcome: "volume \(volume) created from snapshot \(snapshot); start it with "
                    + "glustercli volume start \(volume)")
        }
    }
}
