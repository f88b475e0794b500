import FoundationEssentials
import GlusterModel

/// Turns records into the JSON that the store holds, and back. Keys are sorted, so equal values
/// have equal bytes. Fields unknown to this version survive a read-modify-write.
public enum RecordCoding {
    public static func encode(_ value: some Encodable) throws -> [UInt8] {
        let encoder = JSONEncoder()
        encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
        return Array(try encoder.encode(value))
    }

    /// Encodes `value`, preserving the fields of `previous` (in objects at any depth) that are
    /// unknown to its type. A field is unknown if decoding and re-encoding `previous` drops it.
    public static func encode<Value: Codable>(
        _ value: Value, updating previous: [UInt8]
    ) throws -> [UInt8] {
        let understood = try encode(decode(Value.self, from: previous))
        // Fast path: almost no record has unknown fields, and searching for them would dominate the
        // cost of a change.
        if understood == previous { return try encode(value) }
        let old = try JSONDecoder().decode(JSONValue.self, from: Data(previous))
        let known = try JSONDecoder().decode(JSONValue.self, from: Data(understood))
        let new = try JSONDecoder().decode(JSONValue.self, from: Data(encode(value)))
        return try encode(new.addingFields(of: old, notIn: known))
    }

    public static func decode<Value: Decodable>(
        _ type: Value.Type, from bytes: [UInt8]
    ) throws -> Value {
        try JSONDecoder().decode(type, from: Data(bytes))
    }
}

extension JSONValue {
    /// Returns this object plus the fields of `old` that are not in `known`. Arrays are not merged.
    func addingFields(of old: JSONValue, notIn known: JSONValue) -> JSONValue {
        guard case .object(var fields) = self, case .object(let old) = old,
            case .object(let known) = known
        else { return self }
        for (name, value) in old {
            if let present = fields[name] {
                fields[name] = present.addingFields(of: value, notIn: known[name] ?? .null)
            } else if known[name] == nil {
                fields[name] = value
            }
        }
        return .object(fields)
    }
}
