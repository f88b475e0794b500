import ArgumentParser
import CLIClient
import FeatureAPI
import RESTAPI

struct GeoListCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "list", abstract: "List the sessions.",
        discussion: "Example: glustercli geo-replication list")
    @OptionGroup var common: CommonOptions

    func run() async throws {
        try await running {
            let all = try await common.client.get(API.georepStatusList())
            let rows: [[String]] = all.map {
                [$0.volume, $0.remote, $0.state.rawValue.lowercased()]
            }
            try render(all, as: common.output, names: all.map(\.remote)) {
                Table(headers: ["VOLUME", "REMOTE", "STATE"], rows: rows).text
            }
        }
    }
}
