import ArgumentParser
import CLIClient
import RESTAPI

struct TraceDisable: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "disable", abstract: "Disable tracing.",
        discussion: "Example: glustercli trace disable")
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions

    func run() async throws {
        try await running {
            try await common.apply(API.traceDisable(), change, outcome: "tracing is off")
        }
    }
}
