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
    @Argument(help: "The network's name.", completion: .names(at: "/v1/networks")) var name: String

    func run() async throws {
        try await running {
            let path = try RoutePath.network(name)
            if change.dryRun { return try await common.plan("DELETE", path, nil) }
            try common.confirm(
                "Delete network \(name)? Its clients are sent to the nodes' first addresses.")
            _ = try await common.change("DELETE", path, nil)
            if common.output == .table { try write("network \(name) deleted\n") }
        }
    }
}
