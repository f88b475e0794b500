import ArgumentParser
import CLIClient
import RESTAPI

struct JobShow: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "show", abstract: "Show the progress or result of a job.",
        discussion: "Example: glustercli job show 3f1c0f0e-5d57-4f0e-9d0a-0f3c5d8e7a11")
    @OptionGroup var common: CommonOptions
    @Argument(help: "The job's id.", completion: .names(in: API.jobList(), field: "id"))
    var id: String

    func run() async throws {
        try await running {
            let job = try await common.client.get(API.jobShow(id))
            try render(job, as: common.output, names: [job.id]) { JobCommand.text(job) }
        }
    }
}
