import ArgumentParser
import CLIClient
import SnapshotsAPI

struct SnapshotActivateCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "activate", abstract: "Let clients read a snapshot.",
        discussion: """
            Example:
              glustercli snapshot activate before-upgrade
            With features.uss on, it also appears in .snaps in each directory of the volume.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Argument(help: "The snapshot's name.", completion: .snapshots) var name: String
    @Flag(help: "Start bricks that are offline.") var force = false

    func run() async throws {
        try await running {
            let path = "\(SnapshotsCommand.path)/\(RoutePath.escaped(name))/activate"
            let wish = SnapActivateReq(force: force)
            if change.dryRun { return try await common.plan("POST", path, wish) }
            let info = try await APIClient.decode(
                SnapInfo.self, common.change("POST", path, wish).body)
            try render(info, as: common.output, names: [name]) {
                "snapshot \(name) is active: mount HOST:/snaps/\(name)/\(info.volume)\n"
            }
        }
    }
}
