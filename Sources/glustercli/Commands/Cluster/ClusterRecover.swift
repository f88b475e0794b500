import ArgumentParser
import CLIClient

struct ClusterRecover: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "recover",
        abstract: "Recover the configuration store after etcd permanently loses quorum.",
        discussion: """
            Example:
              glustercli cluster recover --dry-run
              glustercli cluster recover
              glustercli cluster recover --snapshot NAME
            Use this only if half or more of the etcd voters are permanently lost. The store is \
            rebuilt from this node's etcd data or from a store snapshot (a backup of the \
            configuration; see glustercli cluster snapshot list). This node becomes the only \
            voter. Any newer configuration changes are lost. Files on volumes are not affected.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Option(help: "Name or path of a store snapshot to use instead of this node's etcd data.")
    var snapshot: String?

    func run() async throws {
        try await running {
            try await Recovery(snapshot: snapshot, common: common).run(isDryRun: change.dryRun)
        }
    }
}
