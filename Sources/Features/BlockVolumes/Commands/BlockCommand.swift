import ArgumentParser
import CLIClient
import FeatureAPI
import GlusterModel
import RESTAPI

struct BlockCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "block", abstract: "Manage block volumes (disk images stored in a volume).",
        discussion: """
            Example:
              glustercli block create db1 --size 10G
              glustercli block list
            """, subcommands: [BlockCreate.self, BlockList.self, BlockShow.self, BlockDelete.self])

    static let provider = "virtblock"
}

struct BlockCreate: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "create", abstract: "Create a block volume.",
        discussion: """
            Example: glustercli block create db1 --size 10G
            To use the block volume on a client, mount the volume that stores it (the hosting \
            volume), then mount the file db1 with -o loop.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Argument(help: "The name of the block volume and its image file.") var name: String
    @Option(help: "The size, such as 10G.", transform: { try SizeArgument($0) }) var size:
        SizeArgument
    @Option(help: "The file system: xfs (default), ext4, or raw (unformatted).") var type: String?
    @Option(help: "The volume that stores the image (default: a volume that gd2 creates).")
    var hostingVolume: String?
    @Option(help: "The replica count, if gd2 creates the hosting volume (default: 3).") var replica:
        Int?

    func run() async throws {
        try await running {
            var request = BlockVolumeCreateReq(name: name, size: size.bytes)
            (request.blockType, request.hostingVolume) = (type, hostingVolume)
            request.hostReplica = replica
            let creation = try API.blockCreate(BlockCommand.provider, body: request)
            let operation = ChangeOperation(creation).confirmingLosses(if: hostingVolume == nil)
            guard try await common.apply(operation, change) != nil else { return }
            let info = try await common.client.get(API.blockGet(BlockCommand.provider, name))
            try render(info, as: common.output, names: [info.name]) {
                "block volume \(info.name) created in volume \(info.hostingVolume)\n"
            }
        }
    }
}

struct BlockList: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "list", abstract: "List block volumes.",
        discussion: "Example: glustercli block list")
    @OptionGroup var common: CommonOptions

    func run() async throws {
        try await running {
            let all = try await common.client.get(API.blockList(BlockCommand.provider))
            try render(all, as: common.output, names: all.map(\.name)) {
                Table(
                    headers: ["NAME", "SIZE", "TYPE", "HOSTING VOLUME"],
                    rows: all.map {
                        [$0.name, ByteSize.text($0.size), $0.blockType, $0.hostingVolume]
                    }
                ).text
            }
        }
    }
}

struct BlockDelete: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "delete", abstract: "Delete a block volume and its data.",
        discussion: "Example: glustercli block delete db1")
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Argument(help: "The name of the block volume.") var name: String

    func run() async throws {
        try await running {
            try await common.apply(
                API.blockDelete(BlockCommand.provider, name), change,
                confirming: "Permanently delete block volume \(name) and its data?",
                outcome: "block volume \(name) deleted")
        }
    }
}

struct BlockShow: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "show", abstract: "Show a block volume.",
        discussion: "Example: glustercli block show vm1")
    @OptionGroup var common: CommonOptions
    @Argument(help: "The block volume's name.") var name: String

    func run() async throws {
        try await running {
            let all = try await common.client.get(API.blockList(BlockCommand.provider))
            try common.showItem("block", name, in: all) { $0.name }
        }
    }
}
