import ArgumentParser
import CLIClient
import FeatureAPI
import RESTAPI

struct ImportStartCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "start",
        abstract: "Replace glusterd with gd2 on this node, without stopping bricks or clients.",
        discussion: """
            Example:
              glustercli import start --dry-run
              glustercli import start
            The import starts only if all volumes can be imported. You cannot change their \
            configuration until all nodes are running gd2. If the command is interrupted, run it \
            again. See docs/operators/import.md for the prerequisites.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Flag(help: "Switch all nodes to gd2 at once, instead of only this node.") var all = false

    func run() async throws {
        try await running {
            let body = ImportNodeReq(node: all ? nil : "localhost")
            if change.dryRun { return try await common.plan(API.importStart(body: body)) }
            if try await !common.hasSucceeded() { try await prepare(body) }
            try await common.change(API.importStart(body: body))
            try await ImportStatusCommand.show(common)
        }
    }

    private func prepare(_ body: ImportNodeReq) async throws {
        try await common.change(API.importBegin(body: body), step: "begin")
        let check = try await common.client.get(API.importCheck())
        // Once a node is converted, another import would bring back volumes deleted since.
        if !check.nodes.contains(where: \.converted) {
            var imported = ImportedVolumes(common)
            try await imported.take(check.volumes.map(\.name))
            guard !imported.hasFailed else { throw ExitCode(ExitStatus.failed.rawValue) }
        }
    }
}
