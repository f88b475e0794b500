import ArgumentParser
import CLIClient
import RESTAPI

struct JobWait: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "wait", abstract: "Wait for a job to finish.",
        discussion: """
            Example:
              glustercli job wait 3f1c0f0e-5d57-4f0e-9d0a-0f3c5d8e7a11 --timeout 600
            This command exits with the status that the original command would have returned \
            without --async. If --timeout expires, the status is 7 and the job keeps running.
            """)
    @OptionGroup var common: CommonOptions
    @Argument(help: "The job's id.", completion: .names(in: API.jobList(), field: "id"))
    var id: String

    func run() async throws {
        try await running {
            let client = try common.client
            let job = try await client.get(API.jobShow(id))
            let watch = JobWatch(client: client, limit: .seconds(common.timeout))
            let ended = try await watch.end(of: job)
            try render(ended, as: common.output, names: [ended.id]) {
                "\(ended.operation) of \(JobCommand.object(ended)) completed\n"
            }
        }
    }
}
