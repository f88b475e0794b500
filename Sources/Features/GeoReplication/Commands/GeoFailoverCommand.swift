import ArgumentParser
import CLIClient
import FeatureAPI
import RESTAPI

struct GeoFailoverCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "failover", abstract: "Work on this copy while its first site is lost.",
        discussion: """
            Example:
              glustercli geo-replication failover copy
            The first site is shut out, and changes are recorded for the way back.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Argument(help: "The volume's name.", completion: .volumes) var name: String

    func run() async throws {
        try await running {
            try await common.apply(
                API.georepPromote(name), change,
                outcome: "clients can write to volume \(name); its first site is shut out until "
                    + "failback")
        }
    }
}
