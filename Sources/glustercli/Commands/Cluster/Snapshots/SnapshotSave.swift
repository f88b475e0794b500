import ArgumentParser
import CLIClient
import RESTAPI

struct SnapshotSave: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "create", abstract: "Take a snapshot of the store (etcd) and verify it.",
        discussion: "Example: glustercli cluster snapshot create")
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions

    func run() async throws {
        try await running {
            let request = API.snapshotOfStoreSave()
            if change.dryRun { return try await common.plan(request) }
            let made = try await common.changeCluster(request).value
            try render(made, as: common.output, names: [made.name]) {
                "snapshot \(made.name) saved in \(made.path) (\(bytes(made.bytes)), revision "
                    + "\(made.revision))\n"
            }
        }
    }
}
