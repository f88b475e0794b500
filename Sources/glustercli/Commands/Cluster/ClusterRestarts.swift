import ArgumentParser
import CLIClient
import RESTAPI

struct ClusterRestarts: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "restarts",
        abstract: "List bricks that need a restart after a brick multiplexing change.",
        discussion: """
            Example:
              glustercli cluster restarts
            A change to brick multiplexing applies to a running brick only after it restarts.
            Bricks restart automatically, one at a time. Each brick waits until its replica or \
            disperse set is online and healed. If a restart would interrupt access to a volume, \
            you must restart that volume's bricks yourself with glustercli volume restart-bricks.
            """)
    @OptionGroup var common: CommonOptions

    func run() async throws {
        try await running {
            let all = try await common.client.get(API.pendingRestarts())
            let showsBricks = common.output == .table && !all.isEmpty
            let names = BrickNames(showsBricks ? try await common.client.volumes() : [])
            try render(all, as: common.output, names: all.map(\.volume)) {
                guard !all.isEmpty else { return "no bricks need a restart\n" }
                let rows = all.flatMap { info in
                    names.apply(to: info.bricks, at: \.self).map {
                        [info.volume, $0, info.automatic ? "automatically" : "manually"]
                    }
                }
                return Table(headers: ["VOLUME", "BRICK", "RESTARTS"], rows: rows).text
            }
        }
    }
}
