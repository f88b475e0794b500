import ArgumentParser
import CLIClient
import RESTAPI

struct VolumeDelete: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "delete",
        abstract: "Delete a stopped volume.",
        discussion: """
            Example: glustercli volume delete gv0 --yes
            The files on the bricks are kept, unless the volume was created with --size. In that \
            case, the bricks go to the trash and are later deleted with all their files (see \
            glustercli trash --help).
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: JobOptions
    @Argument(help: "The volume's name.", completion: .volumes) var name: String

    func run() async throws {
        try await running {
            let operation = try VolumeOperations.delete(name)
            guard try await common.perform(operation, change) != nil else { return }
            try common.printOutcome("volume \(name) deleted")
        }
    }
}
