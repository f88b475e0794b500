import ArgumentParser
import CLIClient
import FeatureAPI
import RESTAPI

struct SnapshotStatusCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "status", abstract: "Show the status of a snapshot's bricks.",
        discussion: """
            Example:
              glustercli snapshot status before-upgrade
            """)
    @OptionGroup var common: CommonOptions
    @Argument(help: "The snapshot's name.", completion: .snapshots) var name: String

    func run() async throws {
        try await running {
            let status = try await common.client.get(API.snapshotStatus(name))
            let rows = status.bricks.map { copy -> [String] in
                let brick = copy.brick
                let pid = brick.online.map { $0 ? "\(brick.pid)" : "-" } ?? "?"
                let pool = copy.disk.map { "\($0.group)/\($0.pool)" } ?? "-"
                let data = copy.disk?.dataPercent.map { "\($0)%" } ?? "-"
                return [
                    "\(brick.info.shownHost):\(brick.info.path)", pid, pool, data,
                    brick.message ?? "-",
                ]
            }
            try render(status, as: common.output, names: rows.map { $0[0] }) {
                Table(headers: ["COPY", "PID", "POOL", "DATA", "NOTE"], rows: rows).text
            }
        }
    }
}
