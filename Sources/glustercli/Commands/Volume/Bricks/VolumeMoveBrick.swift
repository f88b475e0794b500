import ArgumentParser
import CLIClient
import RESTAPI

struct VolumeMoveBrick: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "move-brick",
        abstract: "Update a volume after you have moved a brick to another path or node.",
        discussion: """
            Example:
              glustercli volume reset-brick gv0 h3:/disk1/b start
              glustercli volume move-brick gv0 h3:/disk1/b h4:/disk1/b
            First stop the volume, or stop only the brick with reset-brick as shown above. Next, \
            move the disk to another node, mount it at another path, or rename the directory. Then \
            run move-brick. The command copies no data. Only the writes that the brick missed \
            need to be healed.
            To rebuild a brick in an empty directory, use replace-brick instead. For details of \
            --fence, see replace-brick --help.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: JobOptions
    @OptionGroup var forced: ForceOption
    @OptionGroup var fences: FenceOption
    @OptionGroup var flags: BrickFlags
    @Argument(help: "The volume's name.", completion: .volumes) var name: String
    @Argument(help: ArgumentHelp("The brick's old location.", valueName: "old HOST:/PATH"))
    var old: String
    @Argument(help: ArgumentHelp("The brick's new location.", valueName: "new HOST:/PATH"))
    var new: String
    @Argument(
        help: ArgumentHelp(
            "Same as --force. For details, see replace-brick --help.", valueName: "force"))
    var arguments: [String] = []

    func run() async throws {
        try await running {
            try checkVolumeName(name)
            var body = try ReplaceBrickReq(
                BrickSpec(validating: old), BrickSpec(validating: new), flags: flags.names)
            body.fence = fences.field
            body.force = try VolumeOperations.force(arguments) || forced.force
            let request = try API.moveBrick(name, body: body)
            let operation = ChangeOperation(request).confirmingLosses()
            guard let done = try await common.perform(operation, change) else { return }
            try common.report(
                await done.volume(common.client), "updated: moved brick \(old) to \(new)")
        }
    }
}
