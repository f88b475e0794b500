import ArgumentParser
package import CLIClient
package import FeatureAPI
import GD2Error
import RESTAPI

struct VolumeStatedump: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "statedump",
        abstract: "Dump the internal state of a volume's bricks and daemons to files.",
        discussion: """
            Example:
              glustercli volume statedump gv0
              glustercli volume statedump gv0 inode fd
              glustercli volume statedump gv0 client 10.0.0.7:4711
            Each process writes a file on its own host. To dump a gfapi client, specify its \
            address and PID. To dump a FUSE client, run kill -USR1 on its process instead.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Argument(help: "The volume's name.", completion: .volumes) var name: String
    @Argument(
        help:
            """
            Sections to dump: mem, iobuf, callpool, priv, fd, inode or history. Specify "quotad" \
            to dump the quota daemon.
            """
    )
    var parts: [String] = []

    func run() async throws {
        try await running {
            let request = try StatedumpOperations.dump(name, parts: parts)
            guard let dumps = try await common.apply(request, change)?.value else { return }
            try render(dumps, as: common.output, names: dumps.compactMap(\.path)) {
                Table(
                    headers: ["NODE", "PROCESS", "FILE"],
                    rows: dumps.map { [$0.node, $0.process, $0.path ?? $0.message ?? "-"] }
                ).text
            }
            try StatedumpOperations.requireBrickDump(in: dumps, of: name)
        }
    }
}

package enum StatedumpOperations {
    package static func dump(_ name: String, parts: [String]) throws -> APIRequest<[StatedumpInfo]>
    {
        try checkVolumeName(name)
        let options = parts.filter { $0.lowercased() != "quotad" }
        var body = VolStatedumpReq(
            bricks: options.count == parts.count, options: options.isEmpty ? nil : options)
        if body.bricks == false { body.quotad = true }
        if parts.first?.lowercased() == "client" {
            body = VolStatedumpReq()
            body.client = parts.count == 2 ? .init(parts[1]) : nil
            guard body.client != nil else {
                throw GD2Error(.invalid, "expected ADDRESS:PID after \"client\"")
            }
        }
        return try API.volumeStatedump(name, body: body)
    }

    /// Throws if every brick failed to write its dump.
    package static func requireBrickDump(in dumps: [StatedumpInfo], of name: String) throws {
        let bricks = dumps.filter { $0.process.hasPrefix("/") }
        if bricks.allSatisfy({ $0.path == nil }), let cause = bricks.first?.message {
            throw GD2Error(
                .conflict, "cannot take a statedump of any brick of volume \(name): \(cause)")
        }
    }
}
