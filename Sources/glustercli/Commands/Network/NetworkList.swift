import ArgumentParser
import CLIClient
import RESTAPI

struct NetworkList: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "list", abstract: "List the networks.",
        discussion: "Example: glustercli network list")
    @OptionGroup var common: CommonOptions

    func run() async throws {
        try await running {
            let networks = try await common.client.get(API.networkList())
            try render(networks, as: common.output, names: networks.map(\.name)) {
                NetworkText.list(networks)
            }
        }
    }
}
