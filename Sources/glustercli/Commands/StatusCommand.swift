import ArgumentParser
import CLIClient
import FeatureAPI
import GD2Error
import RESTAPI

struct StatusCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "status",
        abstract: "Show nodes, volume health, capacity, jobs and problems on one page.",
        discussion: """
            Example:
              glustercli status
              glustercli status --watch
            If the node is still starting, the command waits for up to 30 seconds.
            Exit status: 0 no problems, 1 warnings or errors. For other exit statuses, see \
            glustercli --help.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var watch: WatchOption

    func run() async throws {
        try await watch.running(common) {
            let client = try common.client
            try await waitForStart(client)
            async let peers = client.peers()
            async let doctor = client.get(API.doctor())
            // These fail with an older gd2-rest, and without the store, which the doctor reports.
            async let backups = try? client.get(API.backupStatusList())
            async let capacity = try? client.get(API.deviceCapacity())
            // Filter by state, because finished jobs are kept for a week.
            var jobs: [JobInfo] = []
            for state in JobInfo.State.allCases where !state.hasEnded {
                jobs += try await client.get(API.jobList().query("state", "\(state)"))
            }
            let found = try await doctor
            var volumes = found.volumes
            // An older gd2-rest does not report the health of volumes.
            if volumes == nil {
                volumes = try await client.volumes().map {
                    VolumeHealthInfo(
                        id: $0.id, name: $0.name, state: $0.state.rawValue.lowercased())
                }
            }
            var overview = Overview(
                peers: try await peers, volumes: volumes ?? [], jobs: jobs, problems: found.findings
            )
            overview.backups = await backups
            overview.capacity = await capacity
            try render(overview, as: common.output, names: overview.problems.map(\.code)) {
                overview.text
            }
            guard overview.problems.isEmpty else { throw ExitCode(ExitStatus.failed.rawValue) }
        }
    }

    private func waitForStart(_ client: APIClient) async throws {
        // Fail here if gd2-rest is unreachable, so that the connection is not retried twice.
        try await client.send(API.ping())
        guard await isStarting(client) else { return }
        writeError("waiting for this node to start")
        let pause = Duration.milliseconds(250)
        let startup = Polling(limit: .seconds(common.timeout), pause: pause)
        let hasEnded = try await startup.wait { await isStarting(client) == false }
        guard hasEnded else { return }
        // The other daemons connect to the store on their own, a moment before or after gd2-rest.
        _ = try await Polling(limit: .seconds(3), pause: pause).wait {
            try await client.get(API.doctor()).findings.isEmpty
        }
    }

    /// The overview itself reports any other reason why the node is not ready.
    private func isStarting(_ client: APIClient) async -> Bool {
        do {
            try await client.send(API.ready().query("current", "true"))
            return false
        } catch { return (error as? GD2Error)?.fields[startingField] != nil }
    }
}
