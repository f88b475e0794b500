import ArgumentParser
import CLIClient
import RESTAPI

struct ClusterRestarts: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "restarts",
        abstract: "List the bricks that wait to move into or out of a shared process.",
        discussion: """
            Example:
              glustercli cluster restarts
            Bricks restart by themselves, one at a time, while their set is online and healed. \
            Those of a volume that can't do without any brick wait for glustercli volume \
            restart-bricks.
            """)
    @OptionGroup var common: CommonOptions

    func run() async throws {
        try await running {
            let all = try await common.client.get(API.pendingRestarts())
            try render(all, as: common.output, names: all.map(\.volume)) {
                guard !all.isEmpty else { return "no brick waits for a restart\n" }
                let rows = all.flatMap { info in
                    info.bricks.map {
                        [info.volume, $0, info.automatic ? "by itself" : "on request"]
                    }
                }
                return Table(headers: ["VOLUME", "BRICK", "RESTARTS"], rows: rows).text
            }
        }
    }
}
