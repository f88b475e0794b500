import ArgumentParser
import CLIClient
import RESTAPI

struct PeerDependentsCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "dependents",
        abstract: "Show what uses a node, and the effect of each change.",
        discussion: "Example: glustercli peer dependents h2")
    @OptionGroup var common: CommonOptions
    @Argument(help: "The node's name, address or id.", completion: .peers) var peer: String

    func run() async throws {
        try await running {
            let dependents = try await common.client.get(API.peerDependents(peer))
            try common.render(dependents: dependents)
        }
    }
}
