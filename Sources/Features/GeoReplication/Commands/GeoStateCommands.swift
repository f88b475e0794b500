import ArgumentParser
import CLIClient
import FeatureAPI
import RESTAPI

struct GeoStartCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "start", abstract: "Start a session, or continue a stopped one.",
        discussion: "Example: glustercli geo-replication start gv0 far1::copy")
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @OptionGroup var session: SessionArguments

    func run() async throws {
        try await running { try await common.turn(session, change, .start) }
    }
}

struct GeoStopCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "stop", abstract: "Stop a session.",
        discussion: """
            Example: glustercli geo-replication stop gv0 far1::copy
            Changes made while the session is stopped are replicated when it starts again.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @OptionGroup var session: SessionArguments

    func run() async throws { try await running { try await common.turn(session, change, .stop) } }
}

struct GeoPauseCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "pause", abstract: "Pause a session.",
        discussion: "Example: glustercli geo-replication pause gv0 far1::copy")
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @OptionGroup var session: SessionArguments

    func run() async throws {
        try await running { try await common.turn(session, change, .pause) }
    }
}

struct GeoResumeCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "resume", abstract: "Resume a paused session.",
        discussion: "Example: glustercli geo-replication resume gv0 far1::copy")
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @OptionGroup var session: SessionArguments

    func run() async throws {
        try await running { try await common.turn(session, change, .resume) }
    }
}

struct GeoDeleteCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "delete", abstract: "Delete a session.",
        discussion: """
            Example: glustercli geo-replication delete gv0 far1::copy --yes
            The files on the secondary volume are kept.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @OptionGroup var session: SessionArguments
    @Flag(help: "Force a full resync if the session is created again.")
    var resetSyncTime = false

    func run() async throws {
        try await running {
            try await common.apply(
                GeoOperations.delete(session.volume, session.remote, resetsSyncTime: resetSyncTime),
                change,
                confirming:
                    "Delete the geo-replication session from \(session.volume) to "
                    + "\(session.remote)?",
                outcome: "volume \(session.volume) is no longer geo-replicated to \(session.remote)"
            )
        }
    }
}

extension CommonOptions {
    fileprivate func turn(
        _ session: SessionArguments, _ change: ChangeOptions, _ transition: GeoOperations.Transition
    ) async throws {
        let request = try GeoOperations.change(session.volume, session.remote, transition)
        guard let now = try await apply(request, change)?.value else { return }
        try render(now, as: output, names: [now.remote]) {
            "geo-replication of volume \(now.volume) to \(now.remote) is "
                + "\(now.state.rawValue.lowercased())\n"
        }
    }
}
