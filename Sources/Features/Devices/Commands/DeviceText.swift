import CLIClient
import FeatureAPI

extension DeviceInfo {
    var name: String { "\(peerName):\(device)" }
}

/// Formats devices and moves for display.
enum DeviceText {
    static func table(_ devices: [DeviceInfo]) -> String {
        let rows = devices.map { device in
            [
                device.peerName, device.device, device.provisioner, device.state,
                bytes(device.totalSize),
                bytes(device.freeSize), device.fullPercent.map { "\($0)%" } ?? "?",
                "\(device.bricks.count)",
                device.tags.isEmpty ? "-" : device.tags.joined(separator: ","),
            ]
        }
        let problems = devices.compactMap { device -> String? in
            let disk = device.disk.map { " (\($0.onOneLine))" } ?? ""
            return device.problem.map { "\(device.name): \($0.onOneLine)\(disk)\n" }
        }
        let headers = ["NODE", "DEVICE", "KIND", "STATE", "SIZE", "FREE", "FULL", "BRICKS", "TAGS"]
        return Table(headers: headers, rows: rows).text + problems.joined()
    }

    static func details(_ device: DeviceInfo) -> String {
        let rows = device.bricks.map { [$0.volume, bytes($0.size), $0.path] }
        let disk = device.disk.map { "Disk: \($0.onOneLine)\n" } ?? ""
        return table([device]) + "Overcommit: \(device.overcommit)\n\(disk)"
            + (rows.isEmpty ? "" : Table(headers: ["VOLUME", "SIZE", "BRICK"], rows: rows).text)
    }

    static func table(_ moves: [DeviceMove]) -> String {
        guard !moves.isEmpty else { return "no pending brick moves\n" }
        let rows = moves.map {
            [$0.volume, bytes($0.size), $0.from, $0.to ?? "-", $0.obstacle?.onOneLine ?? "-"]
        }
        return Table(headers: ["VOLUME", "SIZE", "FROM", "TO", "WAITS FOR"], rows: rows).text
    }

    static func progress(_ moves: [DeviceMove]) -> String {
        let count = "\(moves.count) \(moves.count == 1 ? "brick" : "bricks") left to move"
        guard let move = moves.first(where: { $0.obstacle != nil }) else { return count }
        return "\(count); \(move.volume): \(move.obstacle?.onOneLine ?? "")"
    }
}
