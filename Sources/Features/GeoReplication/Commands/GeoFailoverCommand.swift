import ArgumentParser
import CLIClient
import FeatureAPI
import RESTAPI

struct GeoFailoverCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "failover",
        abstract: "Make a secondary volume writable when its primary site is down.",
        discussion: """
            Example:
              glustercli geo-replication failover gv0-dr
            Run this at the secondary site. After the failover, the primary site can no longer \
            write to the volume. New changes are tracked so that a failback can copy them \
            to the primary site.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Argument(help: "The name of the secondary volume.", completion: .volumes) var name: String

    func run() async throws {
        try await running {
            try await common.apply(
                API.georepPromote(name), change,
                outcome:
                    "volume \(name) is now writable; "
                    + "replication from the primary site is blocked until failback")
        }
    }
}
