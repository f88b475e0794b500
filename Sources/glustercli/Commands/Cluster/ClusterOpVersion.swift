import ArgumentParser
import CLIClient
import RESTAPI

struct ClusterOpVersion: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "op-version",
        abstract: "Show the op-version, and any nodes or clients that are too old to raise it.",
        discussion: """
            Example:
              glustercli cluster op-version
              glustercli volume set all cluster.op-version 100000
            You cannot set options that need a higher op-version than the cluster's. The nodes and \
            clients with the lowest op-version are listed first.
            """)
    @OptionGroup var common: CommonOptions

    func run() async throws {
        try await running {
            let info = try await common.client.get(API.opVersion())
            try render(info, as: common.output, names: info.holders.map(\.name)) {
                let text = { (number: Int?) in number.map { "\($0)" } ?? "?" }
                let rows = info.holders.map {
                    [
                        $0.volume == nil ? "node" : "client", $0.name, $0.volume ?? "-",
                        text($0.opVersion),
                    ]
                }
                return
                    "current op-version: \(text(info.current)); maximum: \(text(info.possible))\n"
                    + Table(headers: ["KIND", "HOST", "VOLUME", "SUPPORTS"], rows: rows).text
            }
        }
    }
}
