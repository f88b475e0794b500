import ArgumentParser
import CLIClient
import FeatureAPI
import GD2Error
import RESTAPI

struct GeoShowCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "show", abstract: "Show the sessions of a volume.",
        discussion: "Example: glustercli geo-replication show gv0")
    @OptionGroup var common: CommonOptions
    @Argument(help: "The volume's name.", completion: .volumes) var volume: String

    func run() async throws {
        try await running {
            let found = try await common.client.get(API.georepStatusList())
                .filter { $0.volume == volume || $0.volumeID == volume }
            guard !found.isEmpty else {
                throw GD2Error(.notFound, "volume \(volume) has no geo-replication session")
            }
            try render(found, as: common.output, names: found.map(\.remote)) {
                GeoStatusCommand.text(found)
            }
        }
    }
}
