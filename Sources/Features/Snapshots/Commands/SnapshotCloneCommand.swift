import ArgumentParser
import CLIClient
import SnapshotsAPI

struct SnapshotCloneCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "clone", abstract: "Make a new volume with the files of a snapshot.",
        discussion: """
            Example:
              glustercli snapshot clone gv0-test before-upgrade
              glustercli volume start gv0-test
            It shares space with the snapshot until files change, and both can be changed or \
            deleted without the other.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Argument(help: "The new volume's name.") var volume: String
    @Argument(help: "The snapshot's name.", completion: .snapshots) var snapshot: String

    func run() async throws {
        try await running {
            let path = "\(SnapshotsCommand.path)/\(RoutePath.escaped(snapshot))/clone"
            let wish = SnapCloneReq(name: volume)
            if change.dryRun { return try await common.plan("POST", path, wish) }
            _ = try await common.change("POST", path, wish)
            if common.output == .table {
                try write(
                    "volume \(volume) is made from snapshot \(snapshot): start it with "
                        + "glustercli volume start \(volume)\n")
            }
        }
    }
}
