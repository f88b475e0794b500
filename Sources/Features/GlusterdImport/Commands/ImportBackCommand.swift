import ArgumentParser
import CLIClient
import FeatureAPI
import RESTAPI

struct ImportBackCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "back", abstract: "Return this node to glusterd.",
        discussion: """
            Example:
              glustercli import back
            Bricks that glusterd started keep running. When the last node is back, gd2 forgets \
            the volumes.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Flag(help: "All nodes at once, instead of this one.") var all = false

    func run() async throws {
        try await running {
            let body = ImportNodeReq(node: all ? nil : "localhost")
            guard try await common.apply(API.importBack(body: body), change) != nil else { return }
            try await ImportStatusCommand.show(common)
        }
    }
}
