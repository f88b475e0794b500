import ArgumentParser
import CLIClient
import RESTAPI

struct VolumeDelete: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "delete",
        abstract: "Delete a stopped volume.",
        discussion: """
            Example: glustercli volume delete gv0 --yes
            Files on its bricks are kept. But if it was created with --size, its bricks are \
            deleted with all files.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: JobOptions
    @Argument(help: "The volume's name.", completion: .volumes) var name: String

    func run() async throws {
        try await running {
            let path = try RoutePath.volume(name)
            if change.dryRun { return try await common.plan("DELETE", path, nil) }
            let fate =
                try await common.hasManagedBricks(name)
                ? "All its files are deleted for good." : "Files on its bricks are kept."
            try common.confirm("Delete volume \(name)? \(fate)")
            guard try await common.perform("DELETE", path, nil, change) != nil else { return }
            if common.output == .table { try write("volume \(name) deleted\n") }
        }
    }
}
