import FoundationEssentials
import GD2Error

extension APICall {
    /// Returns the time in a query parameter, or nil if the parameter is absent.
    func time(_ name: String) throws(GD2Error) -> Date? {
        guard let text = query[name] else { return nil }
        guard let date = try? Date(text, strategy: .iso8601), Self.hasValidDay(text) else {
            throw GD2Error(
                .invalid,
                "invalid value \"\(text)\" for \(name): expected a time such as "
                    + "2026-01-31T23:59:59Z")
        }
        return date
    }

    /// Foundation accepts February 31 as a day in March.
    static func hasValidDay(_ time: String) -> Bool {
        let day = String(time.prefix { $0 != "T" })
        return (try? Date(day + "T00:00:00Z", strategy: .iso8601))?.formatted(.iso8601)
            .hasPrefix(day) == true
    }
}
