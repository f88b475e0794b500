import ArgumentParser
import CLIClient
import RESTAPI

struct VolumeGrow: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "grow", abstract: "Give more room to a volume that was created with --size.",
        discussion: """
            Example:
              glustercli volume grow gv1 50G
              glustercli volume grow gv1 100G --distribute 2
            Its bricks grow while clients use them. With more sets than it has, it gets new bricks \
            instead: then run glustercli volume rebalance. Volumes cannot shrink by size.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: JobOptions
    @OptionGroup var fences: FenceOption
    @Argument(help: "The volume's name.", completion: .volumes) var name: String
    @Argument(help: "How much more it is to hold.", transform: { try SizeArgument($0) }) var size:
        SizeArgument
    @Option(help: "How many sets it is to have.") var distribute: Int?
    @Flag(help: "Allow new sets that fail with one zone.") var force = false

    func run() async throws {
        try await running {
            var body = VolExpandReq(bricks: [])
            (body.size, body.distribute, body.force) = (size.bytes, distribute, force)
            body.fence = fences.field
            let request = try API.volumeExpand(name, body: body)
            guard let done = try await common.perform(request, change) else { return }
            let volume = try await done.volume(common.client)
            try common.report(volume, "holds \(bytes(volume.capacity ?? 0))")
        }
    }
}
