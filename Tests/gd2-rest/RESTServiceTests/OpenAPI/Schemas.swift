import GlusterModel

/// The JSON schemas of Codable types, derived by decoding each type from a ``SchemaProbe``
/// (https://json-schema.org/draft/2020-12/schema).
final class Schemas {
    struct Failure: Error, CustomStringConvertible {
        var description: String
    }

    /// The schemas of structs and enums, by name.
    private(set) var named: [String: JSONValue] = [:]
    private var types: [String: ObjectIdentifier] = [:]

    func schema(of type: any Decodable.Type) throws -> JSONValue {
        if let simple = Self.simple(type) { return simple }
        if let type = type as? any Wrapper.Type { return try type.schema(in: self) }
        let name = Self.name(of: type)
        let reference: JSONValue = ["$ref": .string("#/components/schemas/\(name)")]
        if let known = types[name] {
            guard known == ObjectIdentifier(type) else {
                throw Failure(description: "two types are called \(name): rename one")
            }
            return reference
        }
        types[name] = ObjectIdentifier(type)
        if let cases = (type as? any CaseIterable.Type).flatMap(Self.cases) {
            named[name] = ["type": "string", "enum": .array(cases.map(JSONValue.string))]
            return reference
        }
        let probe = SchemaProbe(schemas: self)
        _ = try probe.value(of: type)
        named[name] = probe.found
        return reference
    }

    /// Returns ``named`` with a `description` for each type and property that has a doc comment.
    func described(by comments: DocComments) -> [String: JSONValue] {
        named.reduce(into: [:]) { all, entry in
            let (name, schema) = entry
            var members = schema.members
            members["description"] = comments.types[name].map(JSONValue.string)
            var properties = schema["properties"].members.mapValues(\.members)
            for key in properties.keys {
                properties[key]?["description"] =
                    comments.property(key, of: name).map(JSONValue.string)
            }
            if !properties.isEmpty {
                members["properties"] = .object(properties.mapValues(JSONValue.object))
            }
            all[name] = .object(members)
        }
    }

    private static func simple(_ type: any Decodable.Type) -> JSONValue? {
        switch type {
        case is String.Type: ["type": "string"]
        case is Bool.Type: ["type": "boolean"]
        case is Double.Type, is Float.Type: ["type": "number"]
        case is JSONValue.Type: [:]
        case is Int32.Type: ["type": "integer", "format": "int32"]
        case is UInt.Type, is UInt8.Type, is UInt16.Type, is UInt32.Type, is UInt64.Type:
            ["type": "integer", "format": "int64", "minimum": 0]
        case is any FixedWidthInteger.Type: ["type": "integer", "format": "int64"]
        default: nil
        }
    }

    private static func cases(_ type: any CaseIterable.Type) -> [String]? {
        func opened<Cases: CaseIterable>(_ type: Cases.Type) -> [String]? {
            let values = type.allCases.compactMap { value -> String? in
                (value as? any RawRepresentable)?.rawValue as? String
            }
            return values.isEmpty ? nil : values
        }
        return opened(type)
    }

    /// `ClusterInfo.Member` of any module is `ClusterInfoMember`.
    private static func name(of type: any Decodable.Type) -> String {
        String(reflecting: type).split(separator: ".").dropFirst().joined()
    }
}

/// A container whose schema is written inline, around the schema of its elements.
private protocol Wrapper {
    static func schema(in schemas: Schemas) throws -> JSONValue
}

extension Array: Wrapper where Element: Decodable {
    fileprivate static func schema(in schemas: Schemas) throws -> JSONValue {
        ["type": "array", "items": try schemas.schema(of: Element.self)]
    }
}

extension Dictionary: Wrapper where Key == String, Value: Decodable {
    fileprivate static func schema(in schemas: Schemas) throws -> JSONValue {
        ["type": "object", "additionalProperties": try schemas.schema(of: Value.self)]
    }
}

extension Optional: Wrapper where Wrapped: Decodable {
    fileprivate static func schema(in schemas: Schemas) throws -> JSONValue {
        let schema = try schemas.schema(of: Wrapped.self)
        guard case .object(var simple) = schema, let type = simple["type"] else {
            return ["anyOf": [schema, ["type": "null"]]]
        }
        simple["type"] = [type, "null"]
        return .object(simple)
    }
}
