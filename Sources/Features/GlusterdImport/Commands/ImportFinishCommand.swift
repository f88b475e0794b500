import ArgumentParser
import CLIClient
import FeatureAPI
import RESTAPI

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
            try await common.apply(
                API.importFinish(body: ImportNodeReq(node: nil)), change,
                asking: "Finish the import? Nodes can't return to glusterd afterwards.",
                outcome: "the import is finished")
        }
    }
}
