import ArgumentParser
import CLIClient
import RESTAPI

struct TraceStatus: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "status", abstract: "Show the tracing settings.",
        discussion: "Example: glustercli trace status")
    @OptionGroup var common: CommonOptions

    func run() async throws {
        try await running {
            try await TraceCommand.show(common.client.get(API.traceStatus()), common)
        }
    }
}
