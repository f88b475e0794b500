import ArgumentParser
import CLIClient
import FeatureAPI

struct SnapshotActivateCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "activate", abstract: "Activate a snapshot so that clients can mount it.",
        discussion: """
            Example:
              glustercli snapshot activate before-upgrade
            If features.uss is on, the snapshot also appears under .snaps in every directory.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Argument(help: "The snapshot's name.", completion: .snapshots) var name: String
    @Flag(help: "If the snapshot is already active, start its offline bricks.") var force = false

    func run() async throws {
        try await running {
            let request = try SnapshotOperations.activate(name, force: force)
            guard let info = try await common.apply(request, change)?.value else { return }
            try render(info, as: common.output, names: [name]) {
                "snapshot \(name) activated; mount it as HOST:/snaps/\(name)/\(info.volume)\n"
            }
        }
    }
}
