import ArgumentParser
import CLIClient
import RESTAPI

struct JobList: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "list",
        abstract: "List jobs, oldest first. Finished jobs are kept for a week.",
        discussion: """
            Example:
              glustercli job list --state running
              glustercli job list --volume gv0 -o json
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var watch: WatchOption
    @Option(help: "Show only jobs in this state: running, undoing, done, failed or cancelled.")
    var state: State?
    @Option(help: ArgumentHelp("Show only jobs for this volume.", valueName: "name"))
    var volume: String?

    enum State: String, ExpressibleByArgument, CaseIterable {
        case running, undoing, done, failed, cancelled
    }

    func run() async throws {
        try await watch.running(common) {
            if let volume { try checkVolumeName(volume) }
            let request = API.jobList().query("state", state?.rawValue)
                .query("object", volume.map { "volume/\($0)" })
            let jobs = try await common.client.get(request)
            try render(jobs, as: common.output, names: jobs.map(\.id)) {
                Table(
                    headers: ["ID", "OPERATION", "OBJECT", "STATE", "STARTED", "PROGRESS"],
                    rows: jobs.map {
                        [
                            $0.id, $0.operation, $0.object, $0.state.rawValue, $0.started,
                            $0.error?.message ?? $0.progress.text,
                        ]
                    }
                ).widened(
                    if: common.isWide, ["ENDED", "BY", "NODE"],
                    jobs.map { [$0.ended ?? "-", $0.by, $0.peer] }
                ).text
            }
        }
    }
}
