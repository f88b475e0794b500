/// A duration as users type it: `90s`, `2D`, `6 hours`, or a number of seconds.
///
/// Stored volume options have GlusterFS's syntax instead, which `OptionKind.seconds` parses.
package struct TimeSpan: Hashable, Sendable {
    package enum Failure: Error, Hashable, CustomStringConvertible {
        case malformed
        /// The unit is `M`. `seconds` is the duration if that means minutes.
        case ambiguous(seconds: Int)

        package var description: String {
            switch self {
            case .malformed: "expected a value such as 90s, 30m, 1h, 7d or 2w"
            case .ambiguous:
                "\"M\" could mean minutes or months; use \"m\" for minutes or \"w\" for weeks, "
                    + "such as 4w"
            }
        }
    }

    /// A million days, so that callers can add times and convert to milliseconds without overflow.
    package static let secondsMax = 86_400_000_000

    /// From 0 to ``secondsMax``.
    package let seconds: Int
    package let hasUnit: Bool

    package init(_ text: String) throws(Failure) {
        let compact: String = text.filter { !$0.isWhitespace }
        let number: Substring = compact.prefix { !$0.isLetter }
        let unit = String(compact.dropFirst(number.count))
        let typed: Substring = text.prefix { !$0.isLetter }
        let groups: [Substring] = typed.split(whereSeparator: { $0.isWhitespace })
        guard groups.count == 1, let count = Int(unit.isEmpty ? text : String(number)),
            let length = Self.length(of: unit.lowercased()),
            count >= 0, count <= Self.secondsMax / length
        else { throw Failure.malformed }
        guard unit != "M" else { throw Failure.ambiguous(seconds: count * length) }
        seconds = count * length
        hasUnit = !unit.isEmpty
    }

    private static func length(of unit: String) -> Int? {
        switch unit {
        case "", "s", "sec", "secs", "second", "seconds": 1
        case "m", "min", "mins", "minute", "minutes": 60
        case "h", "hr", "hrs", "hour", "hours": 3_600
        case "d", "day", "days": 86_400
        case "w", "wk", "wks", "week", "weeks": 604_800
        default: nil
        }
    }
}
