import ArgumentParser
import CLIClient
import RESTAPI

struct NetworkDelete: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "delete", abstract: "Delete a network.",
        discussion: """
            Example: glustercli network delete office
            Clients in the deleted network then connect to each node at the first address shown \
            by glustercli peer list.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Argument(help: "The network's name.", completion: .names(in: API.networkList()))
    var name: String

    func run() async throws {
        try await running {
            try await common.apply(
                API.networkDelete(name), change,
                confirming:
                    "Delete network \(name)? Clients in this network will then connect to each "
                    + "node at the first address shown by glustercli peer list.",
                outcome: "network \(name) deleted")
        }
    }
}
