import FoundationEssentials
import GD2Error
import RESTAPI

extension APICall {
    /// Returns the time in a query parameter, or nil if the parameter is absent.
    func time(_ name: String) throws(GD2Error) -> Date? {
        guard let text = query[name] else { return nil }
        guard let parsed = ParsedTime(text) else {
            throw GD2Error(
                .invalid,
                "invalid value \"\(text)\" for \(name): expected a time such as "
                    + ParsedTime.examples)
        }
        return parsed.date
    }
}
