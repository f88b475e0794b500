import ArgumentParser
import CLIClient
import RESTAPI

struct PeerList: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "list", abstract: "List nodes.",
        discussion: """
            Example:
              glustercli peer list -o name
              glustercli peer list --key owner --value ann
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var watch: WatchOption
    @Option(help: "Show only nodes that have this metadata key.") var key: String?
    @Option(help: "Show only nodes that have this metadata value.") var value: String?

    func run() async throws {
        try await watch.running(common) {
            let request = API.getPeers().query("key", key).query("value", value)
            let peers = try await common.client.get(request)
            try render(peers, as: common.output, names: peers.map(\.name)) {
                PeerText.list(peers)
            }
        }
    }
}
