import RESTAPI

/// Summarizes health events as one message, with the latest state of each problem and volume.
struct HealthDigest {
    private struct Entry {
        var key: String
        var time: String
        var data: [String: String]
        var isResolved: Bool

        /// Errors come first, and a node comes before what runs on it.
        var rank: Int {
            data["code"] == "PEER_SILENT" ? 0 : data["severity"] == "error" ? 1 : 2
        }

        var title: String {
            if let condition = data["condition"] {
                return "volume \(data["volume.name"] ?? "") is \(condition)"
            }
            let kinds = [("brick", "brick"), ("volume.name", "volume"), ("peer.name", "node")]
            let objects: [String] = kinds.compactMap { key, kind in
                data[key].map { "\(kind) \($0)" }
            }
            let state = isResolved ? "resolved" : data["severity"] ?? "warning"
            return "\(state): \(data["code"] ?? "") (\(objects.first ?? "cluster"))"
        }

        var text: String {
            var lines = ["\(time) \(title)"]
            if let message = data["message"] { lines.append(message) }
            if !isResolved, let command = data["command"] { lines.append("command: \(command)") }
            return lines.joined(separator: "\n  ") + "\n"
        }
    }

    private static let names: Set<String> = [
        AnnouncedHealth.problem, AnnouncedHealth.resolved, AnnouncedHealth.volumeChanged,
    ]

    private let id: String
    private var entries: [String: Entry] = [:]

    init(_ events: [EventInfo]) {
        id = "\(events.first?.id ?? "").\(events.count)"
        for event in events {
            var data = event.data ?? [:]
            let key = data["finding.id"] ?? data["volume.id"] ?? ""
            // A problem that came and went within one message keeps its description.
            data["message"] = data["message"] ?? entries[key]?.data["message"]
            entries[key] = Entry(
                key: key, time: "\(event.timestamp.prefix(19))Z", data: data,
                isResolved: event.name == AnnouncedHealth.resolved)
        }
    }

    static func includes(_ event: EventInfo) -> Bool { names.contains(event.name) }

    var message: MailMessage {
        let all: [Entry] = entries.values.sorted { ($0.rank, $0.key) < ($1.rank, $1.key) }
        let problems = all.filter { $0.data["condition"] == nil }
        let volumes = all.filter { $0.data["condition"] != nil }
        let sections: [[Entry]] = [
            problems.filter { !$0.isResolved },
            volumes.filter { $0.data["condition"] != "healthy" },
            problems.filter { $0.isResolved },
            volumes.filter { $0.data["condition"] == "healthy" },
        ]
        var text = ""
        for section in sections where !section.isEmpty {
            text += section.prefix(Limits.mailEntries).map(\.text).joined()
            let omitted = section.count - Limits.mailEntries
            text += omitted > 0 ? "and \(omitted) more\n\n" : "\n"
        }
        let title: String = sections.joined().first?.title ?? ""
        return MailMessage(
            id: id, subject: all.count > 1 ? "\(title) and \(all.count - 1) more" : title,
            text: text + "For the current state and the next steps, run glustercli status.\n")
    }
}
