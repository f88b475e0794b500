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
            let path = try RoutePath.volume(name) + "/edit"
            let request = VolEditReq(metadata: [key: value ?? ""], deletes: delete)
            if change.dryRun { return try await common.plan("POST", path, request) }
            let answer = try await common.change("POST", path, request)
            try common.report(APIClient.decode(VolumeInfo.self, answer.body), "updated")
        }
    }
}
