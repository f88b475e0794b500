import ArgumentParser
import CLIClient
import SnapshotsAPI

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
            let path = "\(SnapshotsCommand.path)/\(RoutePath.escaped(name))/deactivate"
            if change.dryRun { return try await common.plan("POST", path, nil) }
            let info = try await APIClient.decode(
                SnapInfo.self, common.change("POST", path, nil).body)
            try render(info, as: common.output, names: [name]) { "snapshot \(name) deactivated\n" }
        }
    }
}
