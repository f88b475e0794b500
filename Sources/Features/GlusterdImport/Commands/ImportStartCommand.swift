import ArgumentParser
import CLIClient
import FeatureAPI
import RESTAPI

struct ImportStartCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "start",
        abstract: "Take glusterd's place on this node, while bricks and clients keep running.",
        discussion: """
            Example:
              glustercli import start --dry-run
              glustercli import start
            It begins only if all volumes can come along. They can't be changed until the last \
            node is done. If it is interrupted, call it again. docs/operators/import.md has the \
            steps before.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Flag(help: "All nodes at once, instead of this one.") var all = false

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
