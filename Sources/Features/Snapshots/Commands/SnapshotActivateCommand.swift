import ArgumentParser
import CLIClient
import FeatureAPI

struct SnapshotActivateCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "activate", abstract: "Let clients read a snapshot.",
        discussion: """
            Example:
              glustercli snapshot activate before-upgrade
            With features.uss on, it also appears in .snaps in each directory of the volume.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Argument(help: "The snapshot's name.", completion: .snapshots) var name: String
    @Flag(help: "Start bricks that are offline.") var force = false

    func run() async throws {
        try await running {
            let request = try SnapshotOperations.activate(name, force: force)
            guard let info = try await common.apply(request, change)?.value else { return }
            try render(info, as: common.output, names: [name]) {
                "snapshot \(name) is active: mount HOST:/snaps/\(name)/\(info.volume)\n"
            }
        }
    }
}
