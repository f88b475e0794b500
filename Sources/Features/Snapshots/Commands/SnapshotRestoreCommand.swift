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
            try await common.apply(
                SnapshotOperations.restore(name), change,
                outcome: "snapshot \(name) is restored: start its volume again")
        }
    }
}
