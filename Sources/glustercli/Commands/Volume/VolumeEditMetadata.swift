import ArgumentParser
import CLIClient
import RESTAPI

struct VolumeEditMetadata: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "set-metadata", abstract: "Set or remove a metadata key on a volume.",
        discussion: """
            Example:
              glustercli volume set-metadata gv0 --key owner --value ann
              glustercli volume set-metadata gv0 --key owner --delete
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Argument(help: "The volume's name.", completion: .volumes) var name: String
    @Option(help: "The metadata key.") var key: String
    @Option(help: "The value to set.") var value: String?
    @Flag(help: "Remove the key.") var delete = false

    func validate() throws {
        guard value != nil || delete else { throw ValidationError("specify --value or --delete") }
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
