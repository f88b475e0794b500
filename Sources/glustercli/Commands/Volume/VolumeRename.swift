import ArgumentParser
import CLIClient
import RESTAPI

struct VolumeRename: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "rename", abstract: "Give a volume another name.",
        discussion: """
            Example:
              glustercli volume rename gv0 photos
            Bricks and clients continue, and clients can still mount it by its old name. So no \
            other volume can have that name until this one is deleted.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: JobOptions
    @Argument(help: "The volume's name.", completion: .volumes) var name: String
    @Argument(help: "Its new name.") var newName: String

    func run() async throws {
        try await running {
            let request = try API.volumeRename(name, body: VolRenameReq(name: newName))
            guard let done = try await common.perform(request, change) else { return }
            try common.report(await done.volume(common.client), "is the new name of \(name)")
        }
    }
}
