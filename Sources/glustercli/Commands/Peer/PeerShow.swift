import ArgumentParser
import CLIClient
import RESTAPI

struct PeerShow: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "show", abstract: "Show the details of a node.",
        discussion: "Example: glustercli peer show h2")
    @OptionGroup var common: CommonOptions
    @Argument(help: "The node's name, address or id.", completion: .peers) var peer: String

    func run() async throws {
        try await running {
            let peer = try await common.client.get(API.getPeer(peer))
            try render(peer, as: common.output, names: [peer.name]) { PeerText.show(peer) }
        }
    }
}
