import ArgumentParser
import CLIClient
import RESTAPI

struct TraceEnable: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "enable", abstract: "Enable tracing on all nodes.",
        discussion: "Example: glustercli trace enable http://collector:4318 --fraction 0.1")
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Option(help: "The fraction of commands to trace, from 0 to 1.") var fraction = 1.0
    @Argument(help: "The OTLP/HTTP URL of the OpenTelemetry collector.") var url: String

    func run() async throws {
        try await running {
            let settings = TraceSettings(endpoint: url, fraction: fraction)
            try await TraceCommand.apply(API.traceEnable(body: settings), common, change)
        }
    }
}
