import ArgumentParser
import CLIClient
import RESTAPI

struct StatusCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "status",
        abstract: "Show nodes, volumes, heals, jobs and problems on one page.",
        discussion: """
            Example:
              glustercli status
              glustercli status --watch
            If the cluster is healthy, the output is a single line.
            Exit status: 0 no problems, 1 warnings or errors. Other statuses are the same as for \
            all commands.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var watch: WatchOption

    func run() async throws {
        try await watch.running(common) {
            let client = try common.client
            // Filter by state, because finished jobs are kept for a week.
            var jobs: [JobInfo] = []
            for state in JobInfo.State.allCases where !state.hasEnded {
                jobs += try await client.get(API.jobList().query("state", "\(state)"))
            }
            let overview = Overview(
                peers: try await client.peers(),
                volumes: try await client.volumes(),
                jobs: jobs,
                problems: try await client.get(API.doctor()).findings)
            try render(overview, as: common.output, names: overview.problems.map(\.code)) {
                overview.text
            }
            guard overview.problems.isEmpty else { throw ExitCode(ExitStatus.failed.rawValue) }
        }
    }
}
