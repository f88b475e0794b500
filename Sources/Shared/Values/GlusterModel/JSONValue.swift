/// Any JSON value, kept as it was read.
public enum JSONValue: Hashable, Sendable, Codable {
    case null
    case bool(Bool)
    case integer(Int64)
    case unsigned(UInt64)
    case number(Double)
    case string(String)
    case array([JSONValue])
    case object([String: JSONValue])

    /// The maximum nesting depth of arrays and objects.
    public static let depthMax = 64

    public init(from decoder: any Decoder) throws {
        let container = try decoder.singleValueContainer()
        // Each level tries every type in turn, so decoding time is cubic in the depth.
        guard decoder.codingPath.count <= Self.depthMax else {
            throw DecodingError.dataCorruptedError(
                in: container, debugDescription: "nested more than \(Self.depthMax) levels deep")
        }
        if container.decodeNil() {
            self = .null
        } else if let value = try? container.decode(Bool.self) {
            self = .bool(value)
        } else if let value = try? container.decode(Int64.self) {
            self = .integer(value)
        } else if let value = try? container.decode(UInt64.self) {
            self = .unsigned(value)
        } else if let value = try? container.decode(Double.self) {
            // A whole number is encoded as an integer, so normalize it to make round trips stable.
            self =
                Int64(exactly: value).map(JSONValue.integer)
                ?? UInt64(exactly: value).map(JSONValue.unsigned) ?? .number(value)
        } else if let value = try? container.decode(String.self) {
            self = .string(value)
        } else if let value = try? container.decode([JSONValue].self) {
            self = .array(value)
        } else {
            self = .object(try container.decode([String: JSONValue].self))
        }
    }

    public func encode(to encoder: any Encoder) throws {
        var container = encoder.singleValueContainer()
        switch self {
        case .null: try container.encodeNil()
        case .bool(let value): try container.encode(value)
        case .integer(let value): try container.encode(value)
        case .unsigned(let value): try container.encode(value)
        case .number(let value): try container.encode(value)
        case .string(let value): try container.encode(value)
        case .array(let value): try container.encode(value)
        case .object(let value): try container.encode(value)
        }
    }
}
