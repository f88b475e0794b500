import ArgumentParser
import CLIClient
import RESTAPI

struct HistoryCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "history", abstract: "Show who changed what, oldest first.",
        discussion: """
            Example:
              glustercli history gv0
              glustercli history --by ann --since 7d
              glustercli history --result denied -o json
            """)
    @OptionGroup var common: CommonOptions
    @Argument(help: "Show only changes to this volume.", completion: .volumes) var volume: String?
    @Option(help: ArgumentHelp("Show only changes by this user.", valueName: "name"))
    var by: String?
    @Option(
        help: """
            Show only changes with this result: done, failed, denied or begun (still running, \
            or interrupted).
            """)
    var result: String?
    @Option(
        help: ArgumentHelp(
            "Show only changes from a recent period (such as 30m, 12h or 7d) or since a date "
                + "(such as 2026-01-31)."))
    var since: String?
    @Option(help: "Number of recent changes to show, or 0 for all.") var limit = 100

    func run() async throws {
        try await running {
            let request = try API.auditList().query("object", volume.map { "volume/\($0)" })
                .query("user", by).query("result", result).query(
                    "since", since.map(TimeText.moment)
                )
                .query("limit", "\(limit)")
            let records = Array(try await common.client.get(request).reversed())
            try render(records, as: common.output, names: records.map(\.id)) {
                Table(
                    headers: ["TIME", "USER", "FROM", "ACTION", "OBJECT", "RESULT", "DETAILS"],
                    rows: records.map {
                        [
                            $0.time, $0.user, $0.from, $0.action, $0.object, $0.result.rawValue,
                            Self.details($0),
                        ].map(\.onOneLine)
                    }
                ).widened(
                    if: common.isWide, ["ID", "NODE", "PATH"],
                    records.map { [$0.id, $0.node, $0.path] }
                ).text
            }
        }
    }

    private static func details(_ record: AuditInfo) -> String {
        let changes = Set(record.before.keys).union(record.after.keys).map {
            "\($0): \(record.before[$0] ?? "(none)") -> \(record.after[$0] ?? "(none)")"
        }
        let all = (changes.isEmpty ? record.request.map { "\($0)=\($1)" } : changes).sorted()
        let more = all.count > 3 ? ["and \(all.count - 3) more"] : []
        return record.error ?? (all.prefix(3) + more).joined(separator: ", ")
    }
}
