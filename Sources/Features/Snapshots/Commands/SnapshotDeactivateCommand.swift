import ArgumentParser
import CLIClient
import FeatureAPI

struct SnapshotDeactivateCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "deactivate",
        abstract: "Stop the bricks of a snapshot and disconnect its clients.",
        discussion: """
            Example:
              glustercli snapshot deactivate before-upgrade
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Argument(help: "The snapshot's name.", completion: .snapshots) var name: String

    func run() async throws {
        try await running {
            let request = try SnapshotOperations.deactivate(name)
            guard let info = try await common.apply(request, change)?.value else { return }
            try render(info, as: common.output, names: [name]) { "snapshot \(name) deactivated\n" }
        }
    }
}
