import ArgumentParser
import CLIClient
import GD2Error
import RESTAPI

struct ClusterVersion: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "version",
        abstract: "Show the software versions on each node, and which features need an upgrade.",
        discussion: """
            Example: glustercli cluster version
            The schema is the data format of the store (etcd). The cluster uses the newest schema \
            that every node supports, so some features are unavailable until all nodes are \
            upgraded. For a node that is down, the last reported versions are used.
            """)
    @OptionGroup var common: CommonOptions

    func run() async throws {
        try await running {
            let cluster = try await common.client.get(API.getCluster())
            guard let schema = cluster.schema else {
                throw GD2Error(
                    .unavailable,
                    "\(cluster.node.name) cannot report the nodes' versions yet; "
                        + "check glustercli cluster status")
            }
            try render(schema, as: common.output, names: schema.nodes.map(\.name)) {
                ClusterText.version(schema)
            }
        }
    }
}
