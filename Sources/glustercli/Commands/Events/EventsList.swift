import ArgumentParser
import CLIClient
import GD2Error
import GlusterModel
import RESTAPI

struct EventsList: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "list", abstract: "List cluster events (the default).",
        discussion: """
            Example:
              glustercli events
              glustercli events --follow
              glustercli events --follow -o json | jq -r .name
            --follow reconnects if gd2-rest restarts, and resumes where it left off.
            """)
    @OptionGroup var common: CommonOptions
    @Flag(name: [.short, .long], help: "Keep running, and print events as they occur.")
    var follow = false
    @Option(help: ArgumentHelp("Show only events after the one with this ID.", valueName: "id"))
    var after: String?

    func run() async throws {
        try await running {
            if let after, TransactionID(after) == nil {
                throw GD2Error(
                    .invalid,
                    "invalid event ID \"\(after)\"; list the IDs with glustercli events -o json")
            }
            let client = try common.client
            guard follow else {
                let found = try await client.get(API.eventsList().query("after", after))
                try render(found, as: common.output, names: found.map(\.name)) {
                    found.map(EventText.line).joined()
                }
                return
            }
            try await client.followEvents(after: after) { update in
                if StandardStreams.isReaderGone { throw ExitCode.success }
                switch update {
                case .event(let event):
                    try renderItem(
                        event, as: common.output, name: event.name, line: EventText.line(event))
                case .lost:
                    writeError(
                        "warning: some events were skipped because they are no longer retained")
                case .pulse: break
                }
            }
        }
    }
}

enum EventText {
    /// `2026-01-31T23:59:59.120Z volume.started volume.name=gv0 (root)`. IDs are omitted.
    static func line(_ event: EventInfo) -> String {
        let data = (event.data ?? [:]).filter { !$0.key.hasSuffix(".id") }
            .sorted { $0.key < $1.key }.map { " \($0.key)=\($0.value)" }.joined()
        let by = event.by.map { " (\($0))" } ?? ""
        return (event.timestamp + " " + event.name + data + by).onOneLine + "\n"
    }
}
