public import ArgumentParser
import CLIClient
import GD2Error
import RESTAPI
import StatedumpAPI

public struct VolumeStatedump: AsyncParsableCommand {
    public static let configuration = CommandConfiguration(
        commandName: "statedump",
        abstract: "Have the bricks and daemons of a volume write what they are doing.",
        discussion: """
            Example:
              glustercli volume statedump gv0
              glustercli volume statedump gv0 inode fd
              glustercli volume statedump gv0 client 10.0.0.7:4711
            Each process writes a file on its host. A client is named by its address and pid, \
            and must use gfapi; a FUSE client writes its state on kill -USR1.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Argument(help: "The volume's name.", completion: .volumes) var name: String
    @Argument(
        help: "Only mem, iobuf, callpool, priv, fd, inode or history; quotad: the quota daemon.")
    var parts: [String] = []

    public init() {}

    public func run() async throws {
        try await running {
            let path = try RoutePath.volume(name) + "/statedump"
            let options = parts.filter { $0.lowercased() != "quotad" }
            var body = VolStatedumpReq(
                bricks: options.count == parts.count, options: options.isEmpty ? nil : options)
            if body.bricks == false { body.quotad = true }
            if parts.first?.lowercased() == "client" {
                body = VolStatedumpReq()
                body.client = parts.count == 2 ? .init(parts[1]) : nil
                guard body.client != nil else {
                    throw GD2Error(.invalid, "after client comes ADDRESS:PID")
                }
            }
            if change.dryRun { return try await common.plan("POST", path, body) }
            let answer = try await common.change("POST", path, body)
            let dumps = try APIClient.decode([StatedumpInfo].self, answer.body)
            try render(dumps, as: common.output, names: dumps.compactMap(\.path)) {
                Table(
                    headers: ["NODE", "PROCESS", "FILE"],
                    rows: dumps.map { [$0.node, $0.process, $0.path ?? $0.message ?? "-"] }
                ).text
            }
            let bricks = dumps.filter { $0.process.hasPrefix("/") }
            if bricks.allSatisfy({ $0.path == nil }), let cause = bricks.first?.message {
                throw GD2Error(.conflict, "cannot dump the bricks of volume \(name): \(cause)")
            }
        }
    }
}
