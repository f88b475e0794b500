import ArgumentParser
import CLIClient
import FeatureAPI
import RESTAPI

struct SnapshotInfoCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "show",
        abstract: "Show a snapshot's details, including where its bricks are stored.",
        discussion: "Example: glustercli snapshot show before-upgrade")
    @OptionGroup var common: CommonOptions
    @Argument(help: "The snapshot's name.", completion: .snapshots) var name: String

    func run() async throws {
        try await running {
            let found = try await common.client.get(API.snapshotInfo(name))
            try render(found, as: common.output, names: [found.info.name]) {
                SnapshotText.details(found)
            }
        }
    }
}
