import ArgumentParser
import CLIClient

struct SnapshotRestoreCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "restore", abstract: "Give a volume the files of a snapshot again.",
        discussion: """
            Example:
              glustercli volume stop gv0
              glustercli snapshot restore before-upgrade --yes
              glustercli volume start gv0
            What was written since is lost: take another snapshot before, if in doubt. The \
            snapshot stays, and so do the volume's options.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Argument(help: "The snapshot's name.", completion: .snapshots) var name: String

    func run() async throws {
        try await running {
            let path = "\(SnapshotsCommand.path)/\(RoutePath.escaped(name))/restore"
            if change.dryRun { return try await common.plan("POST", path, nil) }
            try common.confirm(
                "Restore snapshot \(name)? What was written to its volume since is lost.")
            _ = try await common.change("POST", path, nil)
            if common.output == .table {
                try write("snapshot \(name) is restored: start its volume again\n")
            }
        }
    }
}
