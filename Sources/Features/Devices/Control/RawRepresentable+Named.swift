import GD2Error

extension RawRepresentable<String> where Self: CaseIterable {
    /// In any letter case. `what`: the name of the field.
    static func named(_ text: String, _ what: String) throws(GD2Error) -> Self {
        if let value = Self(rawValue: text.lowercased()) { return value }
        let known = allCases.map(\.rawValue).joined(separator: ", ")
        throw GD2Error(.invalid, "\(what) \"\(text.prefix(50))\" is none of \(known)")
    }
}
