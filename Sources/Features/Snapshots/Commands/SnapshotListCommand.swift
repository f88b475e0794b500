import ArgumentParser
import CLIClient
import FeatureAPI
import RESTAPI

struct SnapshotListCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "list", abstract: "List snapshots, oldest first.",
        discussion: """
            Example:
              glustercli snapshot list
              glustercli snapshot list gv0 -o name
            """)
    @OptionGroup var common: CommonOptions
    @Argument(help: "List only this volume's snapshots.", completion: .volumes) var volume: String?

    func run() async throws {
        try await running {
            let lists = try await common.client.get(API.snapshotListAll().query("volume", volume))
            let all = lists.flatMap(\.snapshots)
            try render(lists, as: common.output, names: all.map(\.info.name)) {
                SnapshotText.table(all)
            }
            for snapshot in all where common.output == .table {
                guard let warning = snapshot.warning else { continue }
                writeError("warning: in snapshot \(snapshot.info.name), \(warning)")
            }
        }
    }
}
