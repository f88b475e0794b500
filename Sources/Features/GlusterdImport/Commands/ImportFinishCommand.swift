import ArgumentParser
import CLIClient
import FeatureAPI
import RESTAPI

struct ImportFinishCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "finish", abstract: "Make the migration from glusterd permanent.",
        discussion: """
            Example:
              glustercli import finish
            Moves glusterd's files to /var/lib/glusterd/imported on all nodes. You cannot \
            switch back to glusterd afterwards. gd2 takes over updating the files in \
            /var/lib/glusterd that hook scripts read.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions

    func run() async throws {
        try await running {
            try await common.apply(
                API.importFinish(body: ImportNodeReq(node: nil)), change,
                confirming: "Finish the import? You cannot switch back to glusterd afterwards.",
                outcome: "the import is finished")
        }
    }
}
