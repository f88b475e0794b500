import ArgumentParser
import FeatureModel
import GlusterModel
import StoreAPI
import StoreSchema
import StoreService

extension GD2Store {
    /// Joins a witness, which runs no other gd2 daemon.
    struct Join: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Join this node to a cluster with a join token.",
            discussion: """
                Use this command on a witness (a quorum-only node, which does not run gd2-rest). \
                On other nodes, use glustercli peer join.
                Example: gd2-store join gd2-1-yG9ENrQ…
                """)

        @Flag(help: "Show what would change without changing anything, and exit with status 3.")
        var dryRun = false

        @Argument(
            help: "The join token. To get one, run glustercli peer token create on a cluster node.")
        var token: String

        @Option(help: "Path of gd2-store's socket.")
        var socket = StoreConfiguration().storeSocket

        func run() async throws {
            let store = try StoreClient(
                path: socket,
                caller: CallerBuild(program: "gd2-store", report: Features.build.report),
                timeout: .seconds(60))
            let text = try await withThrowingTaskGroup { group in
                group.addTask { try await store.run() }
                defer { group.cancelAll() }
                return try await outcome(by: ClusterClient(store))
            }
            print(text)
            if dryRun { throw ExitCode(3) }
        }

        private func outcome(by cluster: ClusterClient) async throws -> String {
            if dryRun { return try await cluster.check(.join(token: token)) }
            let joined = try await cluster.join(token: token)
            return "this node joined cluster \(joined.0) with peer ID \(joined.1)"
        }
    }
}
