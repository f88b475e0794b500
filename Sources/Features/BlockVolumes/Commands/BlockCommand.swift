public import ArgumentParser
import BlockVolumesAPI
import CLIClient
import GlusterModel

public struct BlockCommand: AsyncParsableCommand {
    public static let configuration = CommandConfiguration(
        commandName: "block", abstract: "Manage block volumes: disk images in volumes.",
        discussion: """
            Example:
              glustercli block create db1 --size 10G
              glustercli block list
            """, subcommands: [BlockCreate.self, BlockList.self, BlockDelete.self])

    static let path = "/v1/blockvolumes/virtblock"

    public init() {}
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
            if change.dryRun { return try await common.plan("POST", BlockCommand.path, request) }
            _ = try await common.change("POST", BlockCommand.path, request)
            let info = try await common.client.get(
                "\(BlockCommand.path)/\(RoutePath.escaped(name))", as: BlockVolumeInfo.self)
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
            let all = try await common.client.get(BlockCommand.path, as: [BlockVolumeInfo].self)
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
            let path = "\(BlockCommand.path)/\(RoutePath.escaped(name))"
            if change.dryRun { return try await common.plan("DELETE", path, nil) }
            try common.confirm("Delete block volume \(name)? Its data is lost.")
            _ = try await common.change("DELETE", path, nil)
            if common.output == .table { try write("block volume \(name) is deleted\n") }
        }
    }
}
