import ArgumentParser
import CLIClient
import RESTAPI

struct VolumeRename: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "rename", abstract: "Rename a volume.",
        discussion: """
            Example:
              glustercli volume rename gv0 photos
            Bricks and clients keep running, and clients can still mount the volume by its old \
            name. The old name stays reserved until the volume is deleted.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: JobOptions
    @Argument(help: "The volume's name.", completion: .volumes) var name: String
    @Argument(help: "The new name.") var newName: String

    func run() async throws {
        try await running {
            let request = try API.volumeRename(name, body: VolRenameReq(name: newName))
            let operation = ChangeOperation(request).confirmingLosses()
            guard let done = try await common.perform(operation, change) else { return }
            try common.report(await done.volume(common.client), "renamed from \(name)")
        }
    }
}
