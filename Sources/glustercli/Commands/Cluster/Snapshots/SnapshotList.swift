import ArgumentParser
import CLIClient
import RESTAPI

struct SnapshotList: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "list",
        abstract: "List and verify this node's snapshots of the store (etcd).",
        discussion: "Example: glustercli cluster snapshot list")
    @OptionGroup var common: CommonOptions

    func run() async throws {
        try await running {
            let found = try await common.client.get(API.snapshotsOfStore())
            try render(found, as: common.output, names: found.map(\.name)) {
                ClusterText.snapshots(found)
            }
        }
    }
}
