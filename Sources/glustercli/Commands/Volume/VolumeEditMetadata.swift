import ArgumentParser
import CLIClient
import RESTAPI

struct VolumeEditMetadata: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "edit-metadata", abstract: "Set or remove a note on a volume.",
        discussion: """
            Example:
              glustercli volume edit-metadata gv0 --key owner --value ann
              glustercli volume edit-metadata gv0 --key owner --delete
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Argument(help: "The volume's name.", completion: .volumes) var name: String
    @Option(help: "The note's name.") var key: String
    @Option(help: "Its text.") var value: String?
    @Flag(help: "Remove the note.") var delete = false

    func validate() throws {
        guard value != nil || delete else { throw ValidationError("add --value or --delete") }
    }

    func run() async throws {
        try await running {
            let body = VolEditReq(metadata: [key: value ?? ""], deletes: delete)
            let request = try API.editVolume(name, body: body)
            guard let volume = try await common.apply(request, change)?.value else { return }
            try common.report(volume, "updated")
        }
    }
}
