import Formats
import FoundationEssentials
package import GD2Error

/// Parses and formats durations and times.
package enum TimeText {
    /// `90s`, `30m`, `1h`, `7d`; a bare number is seconds.
    package static func seconds(_ text: String) throws(GD2Error) -> Int {
        let units: [Character: Int] = ["s": 1, "m": 60, "h": 3_600, "d": 86_400]
        let factor = text.last.flatMap { units[$0] }
        let digits = factor == nil ? text[...] : text.dropLast()
        guard let count = Int(digits), count > 0, count <= 1_000_000 else {
            throw GD2Error(
                .invalid,
                "invalid duration \"\(text)\": expected a value such as 90s, 30m, 1h or 7d")
        }
        return count * (factor ?? 1)
    }

    /// Converts a date, a time or an age such as `30m` to a time for the API.
    package static func moment(_ text: String) throws(GD2Error) -> String {
        guard text.contains("-") else {
            return utc(
                Int64(Date.now.timeIntervalSince1970) - Int64(try seconds(text.lowercased())))
        }
        let parts = text.uppercased().split { $0 == "T" || $0 == " " }
        guard parts.count == 2 else { return text + "T00:00:00Z" }
        guard !parts[1].contains(where: { "Z+-".contains($0) }) else {
            return parts.joined(separator: "T")
        }
        return "\(parts[0])T\(parts[1])" + (parts[1].count == 5 ? ":00Z" : "Z")
    }

    /// Seconds since 1970 as `2026-01-31T23:59:59Z`.
    package static func utc(_ seconds: Int64) -> String {
        Date(timeIntervalSince1970: TimeInterval(seconds)).ISO8601Format()
    }

    /// A duration in its two largest units.
    package static func short(_ seconds: Int64) -> String { seconds.durationText }
}
