import ArgumentParser
import CLIClient
import FeatureAPI
import GD2Error
import RESTAPI

struct DeviceScan: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "scan", abstract: "List each node's disks, and whether they are free.",
        discussion: """
            Example: glustercli device scan h1
            To use a free disk, pass its path to glustercli device add. SMART is the result of \
            the disk's last health check, which needs smartmontools on the node.
            """)
    @OptionGroup var common: CommonOptions
    @Argument(help: "List only the disks of this node.", completion: .peers) var node: String?

    func run() async throws {
        try await running {
            let nodes = try await common.client.get(API.diskScan().query("peer", node))
            let names = nodes.flatMap { found in found.disks.map { "\(found.peerName):\($0.path)" }
            }
            try render(nodes, as: common.output, names: names) { Self.table(nodes) }
            let problems = nodes.compactMap(\.problem)
            if !problems.isEmpty { throw GD2Error(.unavailable, problems.joined(separator: "; ")) }
        }
    }

    private static func table(_ nodes: [NodeDisks]) -> String {
        var rows: [[String]] = []
        for node in nodes {
            for disk in node.disks {
                let cells: [String?] = [
                    node.peerName, disk.path, disk.model, disk.serial, bytes(disk.size), disk.smart,
                    disk.reason ?? "free",
                ]
                rows.append(cells.map { $0?.onOneLine ?? "-" })
            }
        }
        let headers = ["NODE", "DISK", "MODEL", "SERIAL", "SIZE", "SMART", "STATUS"]
        return Table(headers: headers, rows: rows).text
    }
}
