import ArgumentParser
import CLIClient

struct SnapshotRestore: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "restore",
        abstract: "Restore the cluster configuration from a store (etcd) snapshot.",
        discussion: """
            Example:
              glustercli cluster snapshot restore NAME --dry-run
              glustercli cluster snapshot restore NAME
            This does the same as glustercli cluster recover --snapshot NAME.
            The restored store starts with this node as its only etcd voter.
            If every system disk is lost, pass a copied snapshot file on one reinstalled node. The \
            node takes its former place in the cluster, and prints the commands for the other nodes.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Argument(help: "The snapshot's name, or a snapshot file on this node.") var name: String

    func run() async throws {
        try await running {
            try await Recovery(snapshot: name, common: common).run(isDryRun: change.dryRun)
        }
    }
}
