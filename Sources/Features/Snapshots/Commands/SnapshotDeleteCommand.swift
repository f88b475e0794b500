import ArgumentParser
import CLIClient

struct SnapshotDeleteCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "delete", abstract: "Delete a snapshot.",
        discussion: """
            Example: glustercli snapshot delete before-upgrade --yes
            Nodes that are down remove their copies when they are back.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Argument(help: "The snapshot's name.", completion: .snapshots) var name: String

    func run() async throws {
        try await running {
            let path = "\(SnapshotsCommand.path)/\(RoutePath.escaped(name))"
            if change.dryRun { return try await common.plan("DELETE", path, nil) }
            try common.confirm("Delete snapshot \(name)?")
            _ = try await common.change("DELETE", path, nil)
            if common.output == .table { try write("snapshot \(name) is deleted\n") }
        }
    }
}
