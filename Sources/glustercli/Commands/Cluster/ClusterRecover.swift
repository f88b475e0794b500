import ArgumentParser
import CLIClient

struct ClusterRecover: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "recover",
        abstract: "Recover the store (etcd) from this node after permanent quorum loss.",
        discussion: """
            Example:
              glustercli cluster recover --dry-run
              glustercli cluster recover
              glustercli cluster recover --snapshot NAME
            Use this only if more than half of the etcd voters will never come back. This node \
            becomes the only voter and starts a new recovery epoch from its own copy of the store \
            or a snapshot. Changes missing from that copy are lost. Files on volumes are not \
            affected.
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
