/// The intervals of a schedule. They are aligned to midnight, and whole weeks to Sunday, so
/// they start at the same times on all nodes.
package struct Recurrence: Hashable, Sendable {
    package struct Failure: Error, Hashable {
        package let message: String
    }

    private static let day = 1_440
    private static let week = 10_080
    private static let longest = 366 * day
    /// 1970-01-04 was a Sunday.
    private static let firstSunday = 3 * day
    private static let keywords = ["hourly": "1h", "daily": "1d", "weekly": "1w"]

    package let minutes: Int
    /// Minutes from midnight to the start of the day's first interval.
    package let offsetMinutes: Int

    /// Takes stored values. They are clamped, so that a damaged record cannot cause a crash.
    package init(minutes: Int, offsetMinutes: Int) {
        self.minutes = min(max(minutes, 1), Self.longest)
        self.offsetMinutes = min(max(offsetMinutes, 0), Self.day - 1)
    }

    /// `every` is a ``TimeSpan`` with a unit, `hourly`, `daily` or `weekly`. `at` is `HH:MM`.
    package init(every: String, at: String?) throws(Failure) {
        let length = try Self.intervalMinutes(every)
        let time = at ?? "00:00"
        guard let offset = Self.minuteOfDay(time) else {
            throw Failure(
                message: "invalid time of day \"\(time.prefix(100))\": expected HH:MM")
        }
        guard offset < length else {
            throw Failure(
                message: "invalid --at \(time): --at is the time of the day's first run, "
                    + "so with --every \(every) it must be before \(Self.clock(length))")
        }
        minutes = length
        offsetMinutes = offset
    }

    /// The interval in the largest unit that divides it, such as `90m` or `2w`.
    package var every: String {
        if minutes.isMultiple(of: Self.week) { return "\(minutes / Self.week)w" }
        if minutes.isMultiple(of: Self.day) { return "\(minutes / Self.day)d" }
        return minutes.isMultiple(of: 60) ? "\(minutes / 60)h" : "\(minutes)m"
    }

    /// The offset as `HH:MM`.
    package var at: String { Self.clock(offsetMinutes) }

    /// Returns the start of the interval that contains a time. Both are in seconds since 1970.
    package func start(containing seconds: Int64) -> Int64 {
        let shift = offsetMinutes + (minutes.isMultiple(of: Self.week) ? Self.firstSunday : 0)
        let minute = Int(seconds) / 60 - shift
        let first = minute / minutes * minutes + shift
        return Int64(first) * 60
    }

    /// Returns the interval that contains a time, aligned to midnight in `zone`, or in UTC if that
    /// is nil. Intervals of up to an hour ignore daylight saving time, which would leave a gap.
    package func turn(containing seconds: Int64, in zone: ZoneRules?) -> (start: Int64, end: Int64)
    {
        let length = Int64(minutes) * 60
        guard let zone, minutes > 60 else {
            let offset: Int64 = zone?.standardOffset ?? 0
            let first = start(containing: seconds + offset) - offset
            return (first, first + length)
        }
        let local = start(containing: seconds + zone.offset(at: seconds))
        let steps: ClosedRange<Int64> = -3...3
        let starts: [Int64] = steps.map { zone.time(ofLocal: local + $0 * length) }
        let first: Int64 = starts.filter { $0 <= seconds }.max() ?? seconds
        let next: Int64? = starts.filter { $0 > seconds }.min()
        return (first, next ?? first + length)
    }

    /// Parses `HH:MM`.
    package static func minuteOfDay(_ text: String) -> Int? {
        let parts = text.filter { !$0.isWhitespace }.split(
            separator: ":", omittingEmptySubsequences: false)
        guard parts.count == 2, parts.allSatisfy({ (1...2).contains($0.count) }),
            let hour = Int(parts[0]), let minute = Int(parts[1]), (0..<24).contains(hour),
            (0..<60).contains(minute)
        else { return nil }
        return hour * 60 + minute
    }

    private static func intervalMinutes(_ text: String) throws(Failure) -> Int {
        let keyword = String(text.withoutOuterBlanks).lowercased()
        var cause =
            "expected an interval that divides evenly into 24 hours (such as 15m, 1h or 6h), "
            + "or a whole number of days (1d) or weeks (1w)"
        do throws(TimeSpan.Failure) {
            let span = try Self.interval(keywords[keyword] ?? text)
            let count = span.seconds / 60
            if span.hasUnit, span.seconds.isMultiple(of: 60), (1...longest).contains(count),
                day.isMultiple(of: count) || count.isMultiple(of: day)
            {
                return count
            }
        } catch {
            if error != .malformed { cause = error.description }
        }
        throw Failure(message: "invalid interval \"\(text.prefix(100))\": \(cause)")
    }

    /// No interval is longer than 12 months, so a higher count of `M` can only be minutes.
    private static func interval(_ text: String) throws(TimeSpan.Failure) -> TimeSpan {
        let span = try TimeSpan(text.lowercased())
        if span.seconds > 12 * 60 { return span }
        return try TimeSpan(text)
    }

    private static func clock(_ minutes: Int) -> String {
        let parts = [minutes / 60, minutes % 60].map { $0 < 10 ? "0\($0)" : "\($0)" }
        return parts.joined(separator: ":")
    }
}
