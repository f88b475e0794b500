package import FoundationEssentials

/// A time in a request or an argument: `2026-03-01`, `2026-03-01 14:30` or
/// `2026-03-01T14:30:00+01:00`. The default zone is UTC.
package struct ParsedTime: Sendable {
    package static let examples = "2026-03-01, 2026-03-01T14:30 or 2026-03-01T14:30:00+01:00"

    package let date: Date
    /// The time with seconds and a zone, which older servers require.
    package let text: String

    /// A date alone means the day's first second or, with `endOfDay`, its last.
    package init?(_ input: String, endOfDay: Bool = false) {
        let whole = Self.parse(input) == nil ? Self.completed(input, endOfDay: endOfDay) : input
        guard let parsed = Self.parse(whole) else { return nil }
        date = parsed
        text = whole
    }

    private static func completed(_ input: String, endOfDay: Bool) -> String {
        let parts: [Substring] = input.uppercased().split { $0 == "T" || $0 == " " }
        if parts.count == 1 { return "\(parts[0])T" + (endOfDay ? "23:59:59Z" : "00:00:00Z") }
        guard parts.count == 2 else { return input }
        let clock: Substring = parts[1].prefix { !"Z+-".contains($0) }
        let zone = String(parts[1].dropFirst(clock.count))
        let seconds = clock.split(separator: ":").count == 2 ? ":00" : ""
        return "\(parts[0])T\(clock)\(seconds)" + (zone.isEmpty ? "Z" : zone)
    }

    private static func parse(_ text: String) -> Date? {
        // Foundation accepts February 31 as a day in March.
        let day = String(text.prefix { $0 != "T" })
        guard day.count == 10, text.count > 10,
            let start = try? Date(day + "T00:00:00Z", strategy: .iso8601),
            start.formatted(.iso8601).hasPrefix(day)
        else { return nil }
        return try? Date(text, strategy: .iso8601)
    }
}
