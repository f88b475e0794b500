import ArgumentParser
import CLIClient
import RESTAPI

struct PeerJoin: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "join", abstract: "Join this node to a cluster, using a join token.",
        discussion: """
            Example:
              glustercli peer join TOKEN --dry-run
              glustercli peer join TOKEN
            To get a token, run glustercli peer token create on a node of the cluster. The new \
            node must not be in a cluster or have volumes.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Argument(help: "The join token.") var token: String

    func run() async throws {
        try await running {
            try common.refuseKey(
                because: "joining a cluster erases the idempotency keys saved on this node")
            let request = API.join(body: JoinReq(token: token))
            if change.dryRun { return try await common.plan(request) }
            let joined = try await common.client.send(request).value
            try render(joined, as: common.output, names: [joined.clusterID]) {
                "this node joined cluster \(joined.clusterID) with peer ID \(joined.peerID); "
                    + "run glustercli peer status to see all nodes\n"
            }
        }
    }
}
