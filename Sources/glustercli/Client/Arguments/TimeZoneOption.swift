package import ArgumentParser

/// The flag of commands that set a schedule.
package struct TimeZoneOption: ParsableArguments {
    @Option(
        help: ArgumentHelp(
            "The schedule's time zone, such as Europe/Berlin. Defaults to UTC.", valueName: "zone"))
    package var timeZone: String?

    package init() {}

    /// An older gd2-rest ignores the field. `stored` is the zone in its response.
    package func warnIfIgnored(stored: String?) {
        guard let timeZone, timeZone != "UTC", stored == nil else { return }
        writeError(
            "warning: the schedule runs in UTC, because gd2-rest is too old for --time-zone; "
                + "upgrade all nodes, then repeat the command")
    }
}
