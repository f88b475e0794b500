import ArgumentParser
import CLIClient
import FeatureAPI
import RESTAPI

struct ImportBackCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "rollback",
        abstract: "Undo the import, so that glusterd manages this node again.",
        discussion: """
            Example:
              glustercli import rollback
            Bricks that glusterd started keep running. After all nodes have been rolled back, \
            gd2 removes the imported volumes from its own configuration.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Flag(help: "Roll back all nodes at once, instead of only this node.") var all = false

    func run() async throws {
        try await running {
            let body = ImportNodeReq(node: all ? nil : "localhost")
            guard try await common.apply(API.importBack(body: body), change) != nil else { return }
            try await ImportStatusCommand.show(common)
        }
    }
}
