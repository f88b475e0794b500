import ArgumentParser
import CLIClient
import RESTAPI

struct NetworkShow: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "show", abstract: "Show a network and each node's address on it.",
        discussion: "Example: glustercli network show back")
    @OptionGroup var common: CommonOptions
    @Argument(help: "The network's name.", completion: .names(in: API.networkList()))
    var name: String

    func run() async throws {
        try await running {
            let network = try await common.client.get(API.networkShow(name))
            try render(network, as: common.output, names: [network.name]) {
                NetworkText.show(network)
            }
        }
    }
}
