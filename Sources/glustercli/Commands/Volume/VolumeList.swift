import ArgumentParser
import CLIClient
import RESTAPI

struct VolumeList: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "list", abstract: "List volumes, with their health and capacity.",
        discussion: """
            Example: glustercli volume list -o name
            The TOLERATES column shows how many more nodes can fail without making any file \
            unavailable. The FULL BY column estimates when the volume will be full, based on its \
            growth over the last week.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var watch: WatchOption

    func run() async throws {
        try await watch.running(common) {
            let (client, isTable) = (try common.client, common.output == .table)
            async let checked = isTable ? Self.health(client) : [:]
            let volumes = try await client.volumes()
            let health = await checked
            try render(volumes, as: common.output, names: volumes.map(\.name)) {
                var table = self.table(volumes)
                table.headers += ["HEALTH", "TOLERATES", "USED", "SIZE", "FULL BY"]
                table.rows = zip(table.rows, volumes).map { $0 + Self.cells(health[$1.id]) }
                return table.text
            }
        }
    }

    private func table(_ volumes: [VolumeInfo]) -> Table {
        Table(
            headers: ["NAME", "TYPE", "STATE", "BRICKS"],
            rows: volumes.map {
                [
                    $0.name, $0.type.rawValue, $0.state.rawValue,
                    "\($0.subvols.map(\.bricks.count).reduce(0, +))",
                ]
            }
        ).widened(
            if: common.isWide, ["ID", "HOSTS"],
            volumes.map { volume in
                let hosts = Set(volume.subvols.flatMap(\.bricks).map(\.shownHost))
                return [volume.id, hosts.sorted().joined(separator: ",")]
            })
    }

    /// Empty if the request fails, as it does with an older gd2-rest. The list is still useful.
    private static func health(_ client: APIClient) async -> [String: VolumeHealthInfo] {
        let all = (try? await client.get(API.volumeHealth())) ?? []
        return Dictionary(all.map { ($0.id, $0) }) { $1 }
    }

    private static func cells(_ info: VolumeHealthInfo?) -> [String] {
        let cells = [
            info?.condition, info?.toleratedFailures.map { "\($0)" },
            info?.size.map { "\($0.percentUsed)%" }, info?.size.map { bytes($0.capacity) },
            info?.fullDate,
        ]
        return cells.map { $0 ?? "-" }
    }
}
