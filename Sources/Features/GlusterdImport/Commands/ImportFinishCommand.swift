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
            switch back to glusterd afterwards. Hook scripts read some files in \
            /var/lib/glusterd, so gd2 keeps those files up to date.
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
