import ArgumentParser
import CLIClient
import RESTAPI

struct PeerStatus: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "status", abstract: "Show each node's reachability, etcd role and clock skew.",
        discussion: "Example: glustercli peer status")
    @OptionGroup var common: CommonOptions
    @OptionGroup var watch: WatchOption

    func run() async throws {
        try await watch.running(common) {
            let peers = try await common.client.peers()
            try render(peers, as: common.output, names: peers.map(\.name)) {
                PeerText.status(peers, isWide: common.isWide)
            }
        }
    }
}
