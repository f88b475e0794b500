import ArgumentParser
import CLIClient
import FeatureAPI
import GlusterModel
import RESTAPI

struct BlockCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "block", abstract: "Manage block volumes: disk images in volumes.",
        discussion: """
            Example:
              glustercli block create db1 --size 10G
              glustercli block list
            """, subcommands: [BlockCreate.self, BlockList.self, BlockDelete.self])

    static let provider = "virtblock"
}

struct BlockCreate: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "create", abstract: "Create a block volume.",
        discussion: """
            Example: glustercli block create db1 --size 10G
            A client mounts the hosting volume, and then the file db1 in it with -o loop.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Argument(help: "Its name, which is also that of its file.") var name: String
    @Option(help: "Its size, such as 10G.", transform: { try SizeArgument($0) }) var size:
        SizeArgument
    @Option(help: "xfs (the default), ext4, or raw for no file system.") var type: String?
    @Option(help: "The volume to put it in; default: one that gd2 makes on its devices.")
    var hostingVolume: String?
    @Option(help: "The copies of a hosting volume that gd2 chooses; default: 3.") var replica: Int?

    func run() async throws {
        try await running {
            var request = BlockVolumeCreateReq(name: name, size: size.bytes)
            (request.blockType, request.hostingVolume) = (type, hostingVolume)
            request.hostReplica = replica
            let creation = try API.blockCreate(BlockCommand.provider, body: request)
            guard try await common.apply(creation, change) != nil else { return }
            let info = try await common.client.get(API.blockGet(BlockCommand.provider, name))
            try render(info, as: common.output, names: [info.name]) {
                "block volume \(info.name) is created in volume \(info.hostingVolume)\n"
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
        commandName: "delete", abstract: "Delete a block volume with its data.",
        discussion: "Example: glustercli block delete db1")
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Argument(help: "Its name.") var name: String

    func run() async throws {
        try await running {
            try await common.apply(
                API.blockDelete(BlockCommand.provider, name), change,
                asking: "Delete block volume \(name)? Its data is lost.",
                outcome: "block volume \(name) is deleted")
        }
    }
}
