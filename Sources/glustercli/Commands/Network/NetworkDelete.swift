import ArgumentParser
import CLIClient
import RESTAPI

struct NetworkDelete: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "delete", abstract: "Forget a network.",
        discussion: """
            Example: glustercli network delete office
            Its clients are given the nodes' first addresses from then on.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Argument(help: "The network's name.", completion: .names(in: API.networkList()))
    var name: String

    func run() async throws {
        try await running {
            try await common.apply(
                API.networkDelete(name), change,
                asking:
                    "Delete network \(name)? Its clients are sent to the nodes' first addresses.",
                outcome: "network \(name) deleted")
        }
    }
}
