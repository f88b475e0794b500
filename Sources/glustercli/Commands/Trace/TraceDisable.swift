import ArgumentParser
import CLIClient
import RESTAPI

struct TraceDisable: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "disable", abstract: "Switch tracing off.",
        discussion: "Example: glustercli trace disable")
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions

    func run() async throws {
        try await running {
            if change.dryRun { return try await common.plan("DELETE", TraceCommand.path, nil) }
            _ = try await common.change("DELETE", TraceCommand.path, nil)
            if common.output == .table { try write("tracing is off\n") }
        }
    }
}
