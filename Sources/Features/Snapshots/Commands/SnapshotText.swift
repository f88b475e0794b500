import CLIClient
import FeatureAPI
import RESTAPI

/// Formats snapshots for the terminal.
enum SnapshotText {
    static func table(_ snapshots: [SnapInfo]) -> String {
        Table(
            headers: ["SNAPSHOT", "VOLUME", "TAKEN", "DESCRIPTION"],
            rows: snapshots.map {
                [$0.info.name, $0.volume, $0.createdAt, $0.description.onOneLine]
            }
        ).text
    }

    static func table(_ schedules: [SnapSchedule]) -> String {
        var table = Table(
            headers: ["SCHEDULE", "VOLUME", "EVERY", "AT", "KEEP", "NEXT"],
            rows: schedules.map {
                [$0.name, $0.volume, $0.every, $0.at ?? "", "\($0.keep)", $0.next ?? ""]
            })
        // Scripts that do not use time zones rely on the columns above.
        if schedules.contains(where: { $0.timeZone != nil }) {
            table.headers.append("TIME ZONE")
            for (row, schedule) in schedules.enumerated() {
                table.rows[row].append(schedule.timeZone ?? "UTC")
            }
        }
        return table.text
    }

    static func details(_ snapshot: SnapInfo) -> String {
        let bricks = snapshot.info.subvols.flatMap(\.bricks).map {
            "  \($0.shownHost):\($0.path)\n"
        }
        return """
            Name: \(snapshot.info.name)
            Volume: \(snapshot.volume)
            Taken: \(snapshot.createdAt)
            Active: \(snapshot.info.state == .started ? "yes" : "no")
            Description: \(snapshot.description.onOneLine)
            Copies:

            """ + bricks.joined()
    }

    static func text(_ config: SnapConfig) -> String {
        let rows = config.volumes.keys.sorted().map {
            [$0, "\(config.limits(of: $0).hard)", "\(config.limits(of: $0).soft)"]
        }
        return """
            snap-max-hard-limit: \(config.hardLimit)
            snap-max-soft-limit: \(config.softPercent) %
            auto-delete: \(config.autoDeletes ? "enable" : "disable")
            activate-on-create: \(config.activatesOnCreate ? "enable" : "disable")

            """ + Table(headers: ["VOLUME", "HARD LIMIT", "SOFT LIMIT"], rows: rows).text
    }
}
