import ArgumentParser
import CLIClient
import RESTAPI

struct TraceCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "trace", abstract: "Send traces to an OpenTelemetry collector.",
        discussion: "Example: glustercli trace enable http://collector:4318",
        subcommands: [TraceEnable.self, TraceUpdate.self, TraceStatus.self, TraceDisable.self])

    static func show(_ settings: TraceSettings, _ common: CommonOptions) throws {
        try render(settings, as: common.output, names: [settings.status ?? ""]) {
            settings.endpoint.map {
                "sending traces to \($0) (sampling fraction \(settings.fraction ?? 1))\n"
            }
                ?? "tracing is off\n"
        }
    }

    static func apply(
        _ request: APIRequest<TraceSettings>, _ common: CommonOptions, _ change: ChangeOptions
    ) async throws {
        guard let settings = try await common.apply(request, change)?.value else { return }
        try show(settings, common)
    }
}
