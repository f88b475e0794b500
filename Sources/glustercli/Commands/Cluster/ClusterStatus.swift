import ArgumentParser
import CLIClient
import RESTAPI

struct ClusterStatus: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "status", abstract: "Show the state of the cluster, with warnings.",
        discussion: "Example: glustercli cluster status")
    @OptionGroup var common: CommonOptions

    func run() async throws {
        try await running {
            let cluster = try await common.client.get(API.getCluster())
            try render(cluster, as: common.output, names: [cluster.id]) {
                ClusterText.status(cluster)
            }
        }
    }
}
