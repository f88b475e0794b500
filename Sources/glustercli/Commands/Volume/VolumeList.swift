import ArgumentParser
import CLIClient
import GD2Error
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
            async let checked = Self.health {
                isTable ? try await client.get(API.volumeHealth()) : []
            }
            let volumes = try await client.volumes()
            let (health, warning) = await checked
            if let warning, !volumes.isEmpty { writeError(warning) }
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

    /// Returns the health by volume ID. A failure is only a warning: the list is still useful.
    static func health(_ request: @Sendable () async throws -> [VolumeHealthInfo]) async
        -> (volumes: [String: VolumeHealthInfo], warning: String?)
    {
        do { return (Dictionary(try await request().map { ($0.id, $0) }) { $1 }, nil) } catch {
            let failure = error as? GD2Error
            let cause =
                failure?.code == .notFound
                ? "the server runs an older version of gd2" : failure?.message ?? "\(error)"
            return ([:], "warning: cannot show health and capacity: \(cause)")
        }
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
