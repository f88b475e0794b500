import ArgumentParser
package import CLIClient
import GD2Error
import RESTAPI

/// The alternative views of `volume status`, named as in `gluster`.
package enum StatusPart: String, ExpressibleByArgument, CaseIterable {
    case detail
    case sets
    case clients
    case connections
    case clientList = "client-list"
    case memory = "mem"
    case inode
    case openFiles = "fd"
    case callpool
    case tasks

    package init?(argument: String) { self.init(rawValue: argument.lowercased()) }

    package func show(_ name: String, _ common: CommonOptions) async throws {
        let all = try await common.volumes(named: name)
        let volumes = all.map(\.name)
        // Volumes that are not started have no processes to query.
        let started = name == "all" ? all.filter { $0.state == .started }.map(\.name) : volumes
        switch self {
        case .detail: try await Self.showDetail(started, common)
        case .sets: try await Self.showSets(volumes, common)
        case .clients: try await Self.showClients(volumes, common)
        case .tasks: try await Self.showTasks(volumes, common)
        case .openFiles, .connections, .clientList, .memory, .inode, .callpool:
            try await BrickDetailTable.show(rawValue, of: started, names: BrickNames(all), common)
        }
    }

    private static func showDetail(_ volumes: [String], _ common: CommonOptions) async throws {
        var rows: [[String]] = []
        var all: [BrickStatus] = []
        for volume in volumes {
            let status = try await common.client.get(API.volumeStatus(volume))
            for line in VolumeStatusCommand.missing([status]) { writeError(line) }
            let bricks = status.bricks ?? []
            let files = try await BrickDetailTable.files(of: volume, common)
            rows += bricks.map { row($0, files["\($0.info.host):\($0.info.path)"]) }
            all += bricks
        }
        try render(all, as: common.output, names: all.map { "\($0.info.host):\($0.info.path)" }) {
            Table(
                headers: [
                    "BRICK", "ONLINE", "SIZE", "FREE", "INODES", "FREE", "TYPE", "DEVICE",
                    "MOUNT OPTIONS",
                ], rows: rows
            ).text
        }
    }

    static func row(_ brick: BrickStatus, _ files: (total: UInt64, free: UInt64)?) -> [String] {
        let size = brick.size.flatMap { $0.capacity == 0 ? nil : $0 }
        // Some file systems, such as btrfs, have no fixed number of inodes.
        let files = files.flatMap { $0.total == 0 ? nil : $0 }
        return [
            "\(brick.info.shownHost):\(brick.info.path)",
            brick.online.map { $0 ? "yes" : "no" } ?? "?",
            size.map { bytes($0.capacity) } ?? "-", size.map { bytes($0.free) } ?? "-",
            files.map { "\($0.total)" } ?? "-", files.map { "\($0.free)" } ?? "-",
        ] + [brick.fsType, brick.device, brick.mountOpts].map { $0.isEmpty ? "-" : $0 }
    }

    private static func showSets(_ volumes: [String], _ common: CommonOptions) async throws {
        var all: [VolumeStatus] = []
        for volume in volumes {
            all.append(try await common.client.get(API.volumeStatus(volume)))
        }
        try render(all.map { $0.sets ?? [] }, as: common.output, names: volumes) {
            Table(
                headers: ["VOLUME", "SET", "BRICKS", "ONLINE", "NEEDED", "WRITABLE"],
                rows: all.flatMap(rows)
            ).text
        }
    }

    static func rows(_ status: VolumeStatus) -> [[String]] {
        guard let sets = status.sets else {
            return [[status.info.name, "-", "-", "-", "-", "no (volume not started)"]]
        }
        return sets.enumerated().map { index, set in
            [status.info.name, "\(index + 1)", "\(set.bricks)", "\(set.online)", "\(set.needed)"]
                + [set.isWritable.map { $0 ? "yes" : "no" } ?? "?"]
        }
    }

    private static func showClients(_ volumes: [String], _ common: CommonOptions) async throws {
        var all: [ClientInfo] = []
        for volume in volumes {
            all += try await common.client.get(API.volumeClients(volume))
        }
        try render(all, as: common.output, names: all.map(\.address)) {
            text(of: all)
        }
    }

    static func text(of clients: [ClientInfo]) -> String {
        Table(
            headers: ["CLIENT", "VOLFILE", "OP-VERSION"],
            rows: clients.map {
                [$0.address == "unix" ? "localhost" : $0.address, $0.volfile, "\($0.opVersion)"]
            }
        ).text
    }

    /// A volume has one task at a time.
    private static func showTasks(_ volumes: [String], _ common: CommonOptions) async throws {
        var all: [RebalanceStatus] = []
        for volume in volumes {
            do {
                all.append(try await common.client.get(API.rebalanceStatus(volume)))
            } catch let error as GD2Error where error.code == .notFound { continue }
        }
        try render(all, as: common.output, names: all.map(\.id)) {
            guard !all.isEmpty else { return "no tasks\n" }
            return Table(
                headers: ["VOLUME", "TASK", "ID", "STATE"],
                rows: all.map {
                    let isRemoval = $0.command == "remove-brick"
                    return [$0.volume, isRemoval ? "remove-brick" : "rebalance", $0.id, $0.state]
                }
            ).text
        }
    }
}
