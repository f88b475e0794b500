import Formats
import FoundationEssentials
package import GD2Error
import RESTAPI

/// Parses and formats durations and times.
package enum TimeText {
    /// Parses a `TimeSpan` above zero. A bare number is seconds.
    package static func seconds(_ text: String) throws(GD2Error) -> Int {
        var failure = TimeSpan.Failure.malformed
        do throws(TimeSpan.Failure) {
            let span = try TimeSpan(text)
            if span.seconds > 0 { return span.seconds }
        } catch { failure = error }
        throw GD2Error(.invalid, "invalid duration \"\(text)\": \(failure)")
    }

    /// Like ``seconds(_:)``, but reads `M` as minutes and prints a warning. Only for flags where
    /// scripts may rely on that, and where a wrong guess deletes nothing.
    package static func lenientSeconds(_ text: String) throws(GD2Error) -> Int {
        do throws(TimeSpan.Failure) { _ = try TimeSpan(text) } catch {
            if case .ambiguous(let count) = error, count > 0 {
                writeError("warning: \(text) is read as \(count / 60) min, not as months")
                return count
            }
        }
        return try seconds(text)
    }

    /// Throws for a bare number, which the user may not have meant as seconds.
    package static func requireUnit(_ text: String) throws(GD2Error) {
        guard let span = try? TimeSpan(text), !span.hasUnit else { return }
        throw GD2Error(.invalid, "invalid duration \"\(text)\": add a unit, as in 90s, 30m or 2h")
    }

    /// Converts a date, a time or an age such as `30m` to a time for a filter of the API.
    package static func moment(_ text: String) throws(GD2Error) -> String {
        if let time = try absolute(text, endOfDay: false) { return time }
        let time = ago(try lenientSeconds(text))
        if Int(text) != nil { writeError("warning: \(text) is read as seconds ago (\(time))") }
        return time
    }

    /// Like ``moment(_:)``, for selecting data to restore. A date includes its whole day, and an
    /// age must have an unambiguous unit.
    package static func restorePoint(_ text: String) throws(GD2Error) -> String {
        if let time = try absolute(text, endOfDay: true) { return time }
        guard Int(text) == nil else { throw invalidTime(text) }
        return ago(try seconds(text))
    }

    /// Seconds since 1970 as `2026-01-31T23:59:59Z`.
    package static func utc(_ seconds: Int64) -> String {
        Date(timeIntervalSince1970: TimeInterval(seconds)).ISO8601Format()
    }

    /// A duration in its two largest units.
    package static func short(_ seconds: Int64) -> String { seconds.durationText }

    /// Returns nil if `text` is an age.
    private static func absolute(_ text: String, endOfDay: Bool) throws(GD2Error) -> String? {
        if let time = ParsedTime(text, endOfDay: endOfDay) { return time.text }
        guard (try? TimeSpan(text.lowercased())) != nil else { throw invalidTime(text) }
        return nil
    }

    private static func ago(_ seconds: Int) -> String {
        utc(Int64(Date.now.timeIntervalSince1970) - Int64(seconds))
    }

    private static func invalidTime(_ text: String) -> GD2Error {
        GD2Error(
            .invalid,
            "invalid time \(text.debugDescription): expected an age such as 2d, or a time such as "
                + ParsedTime.examples)
    }
}
