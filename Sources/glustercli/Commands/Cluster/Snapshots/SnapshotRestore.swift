import ArgumentParser
import CLIClient

struct SnapshotRestore: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "restore",
        abstract: "Restore the store from a snapshot, with this node as the only etcd voter.",
        discussion: """
            Example:
              glustercli cluster snapshot restore NAME --dry-run
              glustercli cluster snapshot restore NAME
            This does the same as glustercli cluster recover --snapshot NAME.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Argument(help: "The snapshot's name or path.") var name: String

    func run() async throws {
        try await running {
            try await Recovery(snapshot: name, common: common).run(isDryRun: change.dryRun)
        }
    }
}
