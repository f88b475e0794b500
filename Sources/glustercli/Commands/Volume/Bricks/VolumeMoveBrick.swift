import ArgumentParser
import CLIClient
import RESTAPI

struct VolumeMoveBrick: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "move-brick",
        abstract: "Use a brick at the path or node that you have moved its files to.",
        discussion: """
            Example:
              glustercli volume reset-brick gv0 h3:/disk1/b start
              glustercli volume move-brick gv0 h3:/disk1/b h4:/disk1/b
            Stop the brick or its volume. Then take its disk to the other node, mount it \
            elsewhere, or rename its directory. Nothing is copied: the brick only gets what it \
            has missed. To fill an empty directory instead, use replace-brick, which also \
            explains --fence.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: JobOptions
    @OptionGroup var forced: ForceOption
    @OptionGroup var fences: FenceOption
    @OptionGroup var flags: BrickFlags
    @Argument(help: "The volume's name.", completion: .volumes) var name: String
    @Argument(help: ArgumentHelp("Where it was.", valueName: "old HOST:/PATH")) var old: String
    @Argument(help: ArgumentHelp("Where it is now.", valueName: "new HOST:/PATH")) var new: String
    @Argument(help: ArgumentHelp("force: as for replace-brick.", valueName: "force")) var words:
        [String] = []

    func run() async throws {
        try await running {
            try checkVolumeName(name)
            var body = try ReplaceBrickReq(
                BrickSpec(validating: old), BrickSpec(validating: new), flags: flags.names)
            body.fence = fences.field
            body.force = try VolumeOperations.force(words) || forced.force
            let request = try API.moveBrick(name, body: body)
            guard let done = try await common.perform(request, change) else { return }
            try common.report(await done.volume(common.client), "has moved \(old) to \(new)")
        }
    }
}
