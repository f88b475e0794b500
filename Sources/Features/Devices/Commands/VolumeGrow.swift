import ArgumentParser
import CLIClient
import RESTAPI

struct VolumeGrow: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "grow", abstract: "Add capacity to a volume that was created with --size.",
        discussion: """
            Example:
              glustercli volume grow gv1 50G
              glustercli volume grow gv1 100G --distribute 2
            The bricks are resized online. If --distribute is higher than the current number of \
            replica or disperse sets, new bricks are added instead. In that case, run \
            glustercli volume rebalance afterward. This command cannot shrink a volume.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: JobOptions
    @OptionGroup var fences: FenceOption
    @Argument(help: "The name of the volume.", completion: .volumes) var name: String
    @Argument(help: "The capacity to add, such as 50G.", transform: { try SizeArgument($0) })
    var size: SizeArgument
    @Option(help: "The new total number of replica or disperse sets.") var distribute: Int?
    @Flag(help: "Add bricks even if the volume would not survive the loss of one zone.")
    var force = false

    func run() async throws {
        try await running {
            var body = VolExpandReq(bricks: [])
            (body.size, body.distribute, body.force) = (size.bytes, distribute, force)
            body.fence = fences.field
            let request = try API.volumeExpand(name, body: body)
            let operation = ChangeOperation(request).confirmingLosses(if: distribute != nil)
            guard let done = try await common.perform(operation, change) else { return }
            let volume = try await done.volume(common.client)
            try common.report(volume, "now has a capacity of \(bytes(volume.capacity ?? 0))")
        }
    }
}
