import ArgumentParser
import CLIClient
import FeatureAPI
import GD2Error
import RESTAPI

struct GeoGetCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "get", abstract: "Show the options of a session.",
        discussion: "Example: glustercli geo-replication get gv0 far1::copy sync-jobs")
    @OptionGroup var common: CommonOptions
    @OptionGroup var session: SessionArguments
    @Argument(help: "Show only this option.") var name: String?

    func run() async throws {
        try await running {
            let request = try API.georepConfigGet(session.volume, session.remote)
            let found = try await common.client.get(request).filter {
                name == nil || $0.name == name
            }
            if let name, found.isEmpty {
                throw GD2Error(.notFound, "unknown option \(name); omit the name to list all")
            }
            let rows: [[String]] = found.map { [$0.name, $0.value.onOneLine] }
            try render(found, as: common.output, names: found.map(\.name)) {
                Table(headers: ["OPTION", "VALUE"], rows: rows).text
            }
        }
    }
}
