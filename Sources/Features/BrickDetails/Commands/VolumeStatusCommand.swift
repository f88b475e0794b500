import ArgumentParser
import CLIClient
import RESTAPI

struct VolumeStatusCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "status",
        abstract: "Show the status of a volume's bricks and clients.",
        discussion: """
            Example:
              glustercli volume status gv0
              glustercli volume status gv0 detail
            Other views:
              detail        each brick's file system, free space and inodes
              sets          whether each replica or disperse set can accept writes
              clients       the processes that fetched the volume's volfile from this node
              connections   the connections to each brick, with bytes read and written
              client-list   the number of connected processes of each type
              mem           the memory usage of each brick process
              inode         the number of inodes that each brick keeps in memory
              callpool      the pending file operations on each brick
              tasks         the rebalance or remove-brick task
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var watch: WatchOption
    @Argument(help: "The name of the volume, or all.", completion: .volumes) var name = "all"
    @Argument(help: "The details to show, from the list above.") var what: StatusPart?

    func run() async throws {
        try await watch.running(common) {
            if let what { return try await what.show(name, common) }
            let all = try await statuses(of: common.volumes(named: name).map(\.name))
            for line in Self.missing(all) { writeError(line) }
            let bricks = all.flatMap { $0.bricks ?? [] }
            try render(
                bricks, as: common.output, names: bricks.map { "\($0.info.host):\($0.info.path)" }
            ) {
                Table(
                    headers: ["VOLUME", "BRICK", "ONLINE", "PORT", "PID", "FREE", "NOTE"],
                    rows: bricks.map(Self.row)
                ).widened(
                    if: common.isWide, ["SIZE", "FS", "DEVICE"],
                    bricks.map {
                        [$0.size.map { bytes($0.capacity) } ?? "?", $0.fsType, $0.device]
                    }
                ).text
            }
        }
    }

    /// Fetches the statuses with limited concurrency, and returns them in the order of `names`.
    private func statuses(of names: [String]) async throws -> [VolumeStatus] {
        let client = try common.client
        return try await withThrowingTaskGroup(of: (Int, VolumeStatus).self) { group in
            var found: [Int: VolumeStatus] = [:]
            for (index, name) in names.enumerated() {
                if index >= Self.concurrentQueries, let done = try await group.next() {
                    found[done.0] = done.1
                }
                let request = try API.volumeStatus(name)
                group.addTask { (index, try await client.get(request)) }
            }
            for try await (index, status) in group { found[index] = status }
            return names.indices.compactMap { found[$0] }
        }
    }

    private static let concurrentQueries = 4

    /// Returns one warning per unreachable node, regardless of its number of bricks.
    static func missing(_ all: [VolumeStatus]) -> [String] {
        var nodes: [String: MissingNode] = [:]
        for node in all.flatMap({ $0.missingNodes ?? [] }) { nodes[node.peerID] = node }
        return nodes.values.sorted { $0.name < $1.name }.map {
            "warning: \($0.message); showing the last reported status"
        }
    }

    /// If the node is unreachable, its last report may be outdated, so it appears only as a note.
    static func row(_ brick: BrickStatus) -> [String] {
        let isStale = brick.isStale == true
        let number = { (number: Int) in isStale ? "?" : number == 0 ? "-" : "\(number)" }
        return [
            brick.info.volumeName, "\(brick.info.shownHost):\(brick.info.path)",
            isStale ? "?" : brick.online == true ? "yes" : "no", number(brick.port),
            number(brick.pid),
            brick.size.map { $0.capacity == 0 ? "-" : bytes($0.free) } ?? "?", brick.message ?? "",
        ]
    }
}
