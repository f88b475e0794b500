import ArgumentParser
import CLIClient
import RESTAPI

struct TraceUpdate: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "set",
        abstract: "Change the collector URL or the fraction of commands to trace.",
        discussion: "Example: glustercli trace set --fraction 1")
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Option(help: "The fraction of commands to trace, from 0 to 1.") var fraction: Double?
    @Argument(help: "The collector's URL for OTLP over HTTP.") var url: String?

    func run() async throws {
        try await running {
            let settings = TraceSettings(endpoint: url, fraction: fraction)
            try await TraceCommand.apply(API.traceUpdate(body: settings), common, change)
        }
    }
}
