import GD2Error

extension RawRepresentable<String> where Self: CaseIterable {
    /// Parses `text` in any letter case. `what` is the field name for the error message.
    static func named(_ text: String, _ what: String) throws(GD2Error) -> Self {
        if let value = Self(rawValue: text.lowercased()) { return value }
        let known = allCases.map(\.rawValue).joined(separator: ", ")
        throw GD2Error(.invalid, "invalid \(what) \"\(text.prefix(50))\"; valid values: \(known)")
    }
}
