import ArgumentParser
import CLIClient
import GD2Error
import GlusterModel
import RESTAPI

struct EventsList: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "list", abstract: "Show what happened in the cluster (the default).",
        discussion: """
            Example:
              glustercli events
              glustercli events --follow
              glustercli events --follow -o json | jq -r .name
            With --follow it goes on over restarts of gd2-rest, and misses nothing.
            """)
    @OptionGroup var common: CommonOptions
    @Flag(name: [.short, .long], help: "Wait for events, and print each as it happens.")
    var follow = false
    @Option(help: ArgumentHelp("Those after this event alone.", valueName: "id")) var after: String?

    func run() async throws {
        try await running {
            if let after, TransactionID(after) == nil {
                throw GD2Error(.invalid, "\"\(after)\" is not an event's id: see events -o json")
            }
            let client = try common.client
            guard follow else {
                let found = try await client.get(API.eventsList().query("after", after))
                try render(found, as: common.output, names: found.map(\.name)) {
                    found.map(EventText.line).joined()
                }
                return
            }
            try await client.followEvents(after: after) { news in
                if StandardStreams.isReaderGone { throw ExitCode.success }
                switch news {
                case .event(let event):
                    try renderItem(
                        event, as: common.output, name: event.name, line: EventText.line(event))
                case .lost:
                    writeError("warning: events are missing here: some are not kept any more")
                case .pulse: break
                }
            }
        }
    }
}

enum EventText {
    /// `2026-01-31T23:59:59.120Z volume.started volume.name=gv0 (root)`; ids are for programs.
    static func line(_ event: EventInfo) -> String {
        let data = (event.data ?? [:]).filter { !$0.key.hasSuffix(".id") }
            .sorted { $0.key < $1.key }.map { " \($0.key)=\($0.value)" }.joined()
        let by = event.by.map { " (\($0))" } ?? ""
        return (event.timestamp + " " + event.name + data + by).onOneLine + "\n"
    }
}
