import Formats
import FoundationEssentials
import GD2Error
import StoreSchema

/// The time zones of snapshot and backup schedules.
enum ScheduleZone {
    /// An older gd2-rest would run the schedule in UTC.
    static let gate = FeatureGate("time-zones", schema: 5)

    /// Returns what to store for a requested zone, or nil for UTC.
    static func validated(_ name: String?) throws(GD2Error) -> (name: String, rule: String)? {
        guard let name, name != "UTC" else { return nil }
        guard let zone = installed(name) else {
            throw GD2Error(
                .invalid,
                "unknown time zone \(String(name.prefix(80)).debugDescription): expected a name "
                    + "from timedatectl list-timezones, such as Europe/Berlin; "
                    + "the tzdata package must be installed")
        }
        return (name, zone.rule)
    }

    /// Prefers the installed zone, so that updates of tzdata apply. A node without that zone uses
    /// the rule that was stored with the schedule.
    static func rules(_ name: String?, storedRule: String?) -> ZoneRules? {
        guard let name else { return nil }
        return installed(name) ?? storedRule.flatMap { ZoneRules(rule: $0) }
    }

    private static func installed(_ name: String) -> ZoneRules? {
        guard ZoneRules.isName(name),
            let data = FileManager.default.contents(atPath: "/usr/share/zoneinfo/\(name)")
        else { return nil }
        return ZoneRules.parse(file: Array(data))
    }
}
