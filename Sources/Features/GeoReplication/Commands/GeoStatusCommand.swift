import ArgumentParser
import CLIClient
import FeatureAPI
import FoundationEssentials
import RESTAPI

struct GeoStatusCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "status", abstract: "Show the status and progress of sessions.",
        discussion: """
            Example: glustercli geo-replication status gv0
            In each replica or disperse set, the active brick sends changes to the secondary \
            volume. The passive bricks are on standby.
            SYNCED is the time of the most recent change that was copied to the secondary volume.
            """)
    @OptionGroup var common: CommonOptions
    @Argument(help: "Show only this volume's sessions.", completion: .volumes) var volume: String?

    func run() async throws {
        try await running {
            let all = try await common.client.get(API.georepStatusList())
            let found = all.filter { volume == nil || $0.volume == volume || $0.volumeID == volume }
            try render(found, as: common.output, names: found.map(\.remote)) { Self.text(found) }
        }
    }

    static func text(_ sessions: [GeorepSession]) -> String {
        guard !sessions.isEmpty else { return "no geo-replication sessions\n" }
        return sessions.map { session in
            let table = Table(
                headers: [
                    "BRICK", "STATUS", "CRAWL", "SYNCED", "LAG", "WAITING", "FAILURES",
                    "CHECKPOINT",
                ],
                rows: session.workers.map { worker in
                    [
                        "\(worker.host):\(worker.brick)", worker.status, worker.crawl,
                        time(worker.lastSynced), lag(worker),
                        "\(worker.entries + worker.data + worker.metadata)", "\(worker.failures)",
                        worker.checkpoint == 0
                            ? "-" : worker.isCheckpointDone ? "reached" : "not reached",
                    ]
                })
            var state = session.state.rawValue.lowercased()
            if let resync = session.resync { state += ", out of sync (resync \(resync))" }
            return "\(session.volume) to \(session.remote): \(state)\n"
                + table.text
        }.joined(separator: "\n")
    }

    private static func lag(_ worker: GeorepWorker) -> String {
        worker.lagSeconds.map { "\($0) s" } ?? "-"
    }

    private static func time(_ seconds: Int) -> String {
        seconds == 0 ? "-" : Date(timeIntervalSince1970: Double(seconds)).formatted(.iso8601)
    }
}
