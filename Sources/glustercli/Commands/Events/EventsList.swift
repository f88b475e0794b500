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
              glustercli events --volume gv0 --since 2h
              glustercli events --follow
              glustercli events --follow -o json | jq -r .name
            --follow reconnects if gd2-rest restarts, and resumes where it left off.
            """)
    @OptionGroup var common: CommonOptions
    @Flag(name: [.short, .long], help: "Keep running, and print events as they occur.")
    var follow = false
    @Option(help: ArgumentHelp("Show only events after the one with this ID.", valueName: "id"))
    var after: String?
    @Option(help: "Show only the events of this volume.", completion: .volumes) var volume: String?
    @Option(
        help: ArgumentHelp(
            "Show only events from a recent period (such as 30m or 7d) or since a UTC time (such "
                + "as '2026-01-31 14:00').",
            valueName: "time"))
    var since: String?
    @Option(help: ArgumentHelp("Show only events before this time.", valueName: "time"))
    var until: String?

    func run() async throws {
        try await running {
            if let after, TransactionID(after) == nil {
                throw GD2Error(
                    .invalid,
                    "invalid event ID \"\(after)\"; list the IDs with glustercli events -o json")
            }
            let client = try common.client
            let request = try API.eventsList().query("after", after).query("volume", volume)
                .query("since", since.map(TimeText.moment))
                .query("until", until.map(TimeText.moment))
            guard follow else {
                let found = try await client.get(request)
                if found.isEmpty, common.output == .table, (volume ?? since ?? until) != nil {
                    writeError(
                        "no events match the filters; "
                            + "volume names are case-sensitive, and times are UTC")
                }
                try render(found, as: common.output, names: found.map(\.name)) {
                    found.map(EventText.line).joined()
                }
                return
            }
            guard until == nil else {
                throw GD2Error(.invalid, "--until cannot be combined with --follow")
            }
            let earlier = since == nil ? [] : try await client.get(request)
            try earlier.forEach(show)
            try await client.followEvents(after: earlier.last?.id ?? after) { update in
                if StandardStreams.isReaderGone { throw ExitCode.success }
                switch update {
                case .event(let event):
                    if volume.map(event.concerns) != false { try show(event) }
                case .lost:
                    writeError(
                        "warning: some events were skipped because they are no longer retained")
                case .pulse: break
                }
            }
        }
    }

    private func show(_ event: EventInfo) throws {
        try renderItem(event, as: common.output, name: event.name, line: EventText.line(event))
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
