import CLIClient
import FeatureAPI
import RESTAPI

/// The output of `volume status NAME PART` for details that the bricks report.
enum BrickDetailTable {
    /// Maps `gluster` keywords to the route's `part` parameter.
    static let parts = [
        "mem": "memory", "connections": "clients", "client-list": "clients", "inode": "inodes",
        "callpool": "calls", "fd": "open",
    ]

    /// Fetches and prints one kind of detail for the bricks of each volume.
    static func show(
        _ word: String, of volumes: [String], names: BrickNames, _ common: CommonOptions
    ) async throws {
        var all: [BrickDetail] = []
        for volume in volumes {
            all += try await details(parts[word] ?? word, of: volume, common)
        }
        try render(all, as: common.output, names: all.map(\.name)) {
            table(word, names.apply(to: all, at: \.name)).text
        }
    }

    /// Total and free inodes, by `HOST:PATH`.
    static func files(
        of volume: String, _ common: CommonOptions
    ) async throws -> [String: (total: UInt64, free: UInt64)] {
        let details = try await details("files", of: volume, common)
        return details.reduce(into: [:]) { files, brick in
            files[brick.name] = brick.files.map { ($0.total, $0.free) }
        }
    }

    private static func details(
        _ part: String, of volume: String, _ common: CommonOptions
    ) async throws -> [BrickDetail] {
        try await common.client.get(API.brickDetails(volume, part))
    }

    static func table(_ word: String, _ bricks: [BrickDetail]) -> Table {
        switch word {
        case "mem":
            Table(headers: ["BRICK", "IN USE", "KEPT FREE"], rows: bricks.flatMap { memory($0) })
        case "client-list": Table(headers: ["PROCESS", "COUNT"], rows: kinds(bricks))
        case "connections":
            Table(
                headers: ["BRICK", "CLIENT", "PROCESS", "READ", "WRITTEN", "OP-VERSION"],
                rows: bricks.flatMap { connections($0) })
        case "fd":
            Table(headers: ["BRICK", "FILE", "OPENED"], rows: bricks.flatMap { openFiles($0) })
        case "inode":
            Table(
                headers: ["BRICK", "ACTIVE", "CACHED", "LIMIT", "PURGED"],
                rows: bricks.flatMap { inodes($0) })
        default:
            Table(
                headers: ["BRICK", "CALL", "PID", "UID", "GID", "TRANSLATOR"],
                rows: bricks.flatMap { calls($0) })
        }
    }

    /// Returns a row with the brick and the reason that it has no data.
    private static func row(without part: String, _ brick: BrickDetail) -> [[String]] {
        [[brick.name, brick.message ?? part]]
    }

    private static func memory(_ brick: BrickDetail) -> [[String]] {
        guard let memory = brick.memory else { return row(without: "-", brick) }
        let used = (memory["uordblks"] ?? 0) + (memory["hblkhd"] ?? 0)
        return [[brick.name, bytes(used), bytes(memory["fordblks"] ?? 0)]]
    }

    /// A process has one connection to each brick, so take the maximum across bricks, not the sum.
    private static func kinds(_ bricks: [BrickDetail]) -> [[String]] {
        var most: [String: Int] = [:]
        for brick in bricks {
            for (kind, clients) in Dictionary(grouping: brick.clients ?? [], by: \.kind) {
                most[kind] = max(most[kind] ?? 0, clients.count)
            }
        }
        let unreachable = bricks.filter { $0.clients == nil }.flatMap { row(without: "-", $0) }
        return most.sorted { $0.key < $1.key }.map { [$0.key, "\($0.value)"] } + unreachable
    }

    private static func connections(_ brick: BrickDetail) -> [[String]] {
        guard let clients = brick.clients, !clients.isEmpty else {
            return row(without: "no clients connected", brick)
        }
        return clients.map { client in
            [
                brick.name, client.address, client.kind, bytes(client.readBytes),
                bytes(client.writtenBytes), "\(client.opVersion)",
            ]
        }
    }

    private static func openFiles(_ brick: BrickDetail) -> [[String]] {
        guard let open = brick.open, !open.isEmpty else {
            return row(without: "no open files", brick)
        }
        return open.sorted { $0.key < $1.key }.map {
            [brick.name, $0.key.onOneLine, "\($0.value)"]
        }
    }

    private static func inodes(_ brick: BrickDetail) -> [[String]] {
        guard let table = brick.inodes else { return row(without: "-", brick) }
        return [
            [brick.name] + [table.active, table.cached, table.limit, table.purged].map { "\($0)" }
        ]
    }

    private static func calls(_ brick: BrickDetail) -> [[String]] {
        guard let calls = brick.calls, !calls.isEmpty else {
            return row(without: "no pending calls", brick)
        }
        return calls.map { call in
            [
                brick.name, call.operation, "\(call.pid)", "\(call.uid)", "\(call.gid)",
                call.translator ?? "-",
            ]
        }
    }
}
