import ArgumentParser
import CLIClient
import FeatureAPI
import RESTAPI

struct GeoResyncCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "resync", abstract: "Make the secondary match the primary again.",
        discussion: """
            Example: glustercli geo-replication resync gv0 far1::copy --yes
            Run this command after a snapshot restore at either site. Files and changes that \
            only the secondary volume has are lost.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @OptionGroup var session: SessionArguments

    func run() async throws {
        try await running {
            try await common.apply(
                API.georepResync(session.volume, session.remote, body: nil), change,
                confirming: "Discard the files and changes that only \(session.remote) has?",
                outcome: "resync of \(session.remote) started; follow it with glustercli "
                    + "geo-replication status \(session.volume)")
        }
    }
}
