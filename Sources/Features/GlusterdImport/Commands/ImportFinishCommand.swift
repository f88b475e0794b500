import ArgumentParser
import CLIClient
import GlusterdImportAPI

struct ImportFinishCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "finish", abstract: "Give up the way back to glusterd.",
        discussion: """
            Example:
              glustercli import finish
            It moves glusterd's files to /var/lib/glusterd/imported on all nodes. From then on, \
            gd2 keeps the files that hook scripts read.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions

    func run() async throws {
        try await running {
            let body = ImportNodeReq(node: nil)
            if change.dryRun { return try await common.plan("POST", "/v1/import/finish", body) }
            try common.confirm("Finish the import? Nodes can't return to glusterd afterwards.")
            _ = try await common.change("POST", "/v1/import/finish", body)
            if common.output == .table { try write("the import is finished\n") }
        }
    }
}
