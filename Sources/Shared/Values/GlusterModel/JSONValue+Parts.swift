extension JSONValue {
    /// Empty unless it is an object.
    public var members: [String: JSONValue] { if case .object(let all) = self { all } else { [:] } }

    /// Empty unless it is an array.
    public var elements: [JSONValue] { if case .array(let all) = self { all } else { [] } }

    /// Null if there is no such member.
    public subscript(key: String) -> JSONValue { members[key] ?? .null }

    /// The value for display, without quotes or brackets.
    public var text: String {
        switch self {
        case .null: ""
        case .bool(let value): "\(value)"
        case .integer(let value): "\(value)"
        case .unsigned(let value): "\(value)"
        case .number(let value): "\(value)"
        case .string(let value): value
        case .array(let values): values.map(\.text).joined(separator: ",")
        case .object(let values):
            values.map { "\($0.key)=\($0.value.text)" }.sorted().joined(separator: ",")
        }
    }
}
