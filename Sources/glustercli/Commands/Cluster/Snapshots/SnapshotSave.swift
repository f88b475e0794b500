import ArgumentParser
import CLIClient
import RESTAPI

struct SnapshotSave: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "save", abstract: "Take a snapshot and verify it.",
        discussion: "Example: glustercli cluster snapshot save")
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions

    func run() async throws {
        try await running {
            if change.dryRun { return try await common.plan("POST", SnapshotCommand.path, nil) }
            let answer = try await common.changeCluster("POST", SnapshotCommand.path, nil)
            let made = try APIClient.decode(SnapshotInfo.self, answer.body)
            try render(made, as: common.output, names: [made.name]) {
                "snapshot \(made.name) saved in \(made.path) (\(bytes(made.bytes)), revision "
                    + "\(made.revision))\n"
            }
        }
    }
}
