import ArgumentParser
import CLIClient

struct GeoReplicationCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "geo-replication", abstract: "Replicate volumes to other sites.",
        discussion: """
            Example:
              glustercli geo-replication key gv0
              glustercli geo-replication create gv0 far1::copy
              glustercli geo-replication start gv0 far1::copy
              glustercli geo-replication status gv0
            """,
        subcommands: [
            GeoKeyCommand.self, GeoAcceptCommand.self, GeoCreateCommand.self,
            GeoStatusCommand.self, GeoListCommand.self, GeoShowCommand.self, GeoGetCommand.self,
            GeoConfigCommand.self, GeoStartCommand.self,
            GeoStopCommand.self, GeoPauseCommand.self, GeoResumeCommand.self,
            GeoResyncCommand.self, GeoDeleteCommand.self, GeoFailoverCommand.self,
            GeoFailbackCommand.self,
        ])
}

/// The arguments that identify a session.
struct SessionArguments: ParsableArguments {
    @Argument(help: "The volume in this cluster.", completion: .volumes) var volume: String
    @Argument(help: "The volume at the other site, as HOST::VOLUME.") var remote: String
}
