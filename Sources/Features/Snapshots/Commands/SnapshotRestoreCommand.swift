import ArgumentParser
import CLIClient

struct SnapshotRestoreCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "restore", abstract: "Roll a volume back to a snapshot.",
        discussion: """
            Example:
              glustercli volume stop gv0
              glustercli snapshot restore before-upgrade --yes
              glustercli volume start gv0
            All changes made since the snapshot are lost, so take another snapshot first if in \
            doubt. Restoring does not delete the snapshot or change the volume's options.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Argument(help: "The snapshot's name.", completion: .snapshots) var name: String

    func run() async throws {
        try await running {
            try await common.apply(
                SnapshotOperations.restore(name), change,
                outcome: "snapshot \(name) restored; you can now start its volume")
        }
    }
}
