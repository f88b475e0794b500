import ArgumentParser
import CLIClient
import RESTAPI

struct JobCancel: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "cancel", abstract: "Cancel a job, and roll it back where possible.",
        discussion: """
            Example: glustercli job cancel 3f1c0f0e-5d57-4f0e-9d0a-0f3c5d8e7a11
            Cancelling a volume creation rolls it back. A deletion cannot be cancelled. Cancelling \
            a volume start or stop does not undo it; the job just stops waiting for the bricks. \
            Files on bricks are always kept.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Argument(help: "The job's id.", completion: .names(in: API.jobList(), field: "id"))
    var id: String

    func run() async throws {
        try await running {
            let request = try API.jobCancel(id)
            if change.dryRun { return try await common.plan(request) }
            let job = try await common.changeCluster(request).value
            try render(job, as: common.output, names: [job.id]) {
                job.state.hasEnded
                    ? "\(job.error?.message ?? "job \(job.id) cancelled")\n"
                    : "job \(job.id) will be rolled back; wait for it with glustercli job wait "
                        + "\(job.id)\n"
            }
        }
    }
}
