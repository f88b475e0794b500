import ArgumentParser
import CLIClient
import GD2Error
import RESTAPI

struct ClusterVersion: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "version",
        abstract: "Show the versions of all nodes, and features that need an upgrade.",
        discussion: """
            Example: glustercli cluster version
            The store uses the newest schema that the programs of all nodes can read. Each feature \
            needs a certain schema. For a node that is down, its last known versions count.
            """)
    @OptionGroup var common: CommonOptions

    func run() async throws {
        try await running {
            let cluster = try await common.client.get(API.getCluster())
            guard let schema = cluster.schema else {
                throw GD2Error(
                    .unavailable,
                    "\(cluster.node.name) does not know the versions of the nodes yet; glustercli "
                        + "cluster status may show why")
            }
            try render(schema, as: common.output, names: schema.nodes.map(\.name)) {
                ClusterText.version(schema)
            }
        }
    }
}
