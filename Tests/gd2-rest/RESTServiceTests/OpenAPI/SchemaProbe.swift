import GlusterModel

/// A decoder that has no input. It records what a type decodes, and returns placeholder values.
final class SchemaProbe: Decoder {
    let codingPath: [any CodingKey] = []
    let userInfo: [CodingUserInfoKey: Any] = [:]
    private(set) var found: JSONValue = ["type": "object"]
    private let schemas: Schemas
    private var properties: [String: JSONValue] = [:]
    private var required: Set<String> = []
    fileprivate var text = ""
    /// Keys whose presence was tested: `decodeIfPresent` of numbers and strings does that first.
    fileprivate var optional: Set<String> = []

    /// Placeholders for types that decode from a string. Each such type accepts at least one.
    private static let texts = [
        "", "a", "/a", "00000000-0000-0000-0000-000000000001", "1", "10.0.0.0/8", "h:/a",
    ]

    init(schemas: Schemas) { self.schemas = schemas }

    func value<Value: Decodable>(of type: Value.Type) throws -> Value {
        if let first = (type as? any CaseIterable.Type).flatMap(Self.first) as? Value {
            return first
        }
        var failure: (any Error)?
        for text in Self.texts {
            self.text = text
            do { return try Value(from: self) } catch { failure = error }
            guard found == ["type": "string"] else { break }
        }
        throw Schemas.Failure(
            description: "\(type) has no schema (an enum must be CaseIterable): "
                + "\(failure.map { "\($0)" } ?? "")")
    }

    private static func first(_ type: any CaseIterable.Type) -> Any? {
        func opened<Cases: CaseIterable>(_ type: Cases.Type) -> Any? { type.allCases.first }
        return opened(type)
    }

    fileprivate func note(
        _ type: any Decodable.Type, at key: any CodingKey, isRequired: Bool
    ) throws {
        properties[key.stringValue] = try schemas.schema(of: type)
        if isRequired { required.insert(key.stringValue) }
        found = ["type": "object", "properties": .object(properties)]
        guard !required.isEmpty, case .object(var object) = found else { return }
        object["required"] = .array(required.sorted().map(JSONValue.string))
        found = .object(object)
    }

    fileprivate func note(_ type: any Decodable.Type) throws {
        found = try schemas.schema(of: type)
    }

    fileprivate func inner<Value: Decodable>(_ type: Value.Type) throws -> Value {
        try SchemaProbe(schemas: schemas).value(of: type)
    }

    func container<Key: CodingKey>(keyedBy type: Key.Type) -> KeyedDecodingContainer<Key> {
        KeyedDecodingContainer(Keyed<Key>(probe: self))
    }

    func unkeyedContainer() -> any UnkeyedDecodingContainer { Unkeyed(probe: self) }
    func singleValueContainer() -> any SingleValueDecodingContainer { Single(probe: self) }
}

private struct Keyed<Key: CodingKey>: KeyedDecodingContainerProtocol {
    let probe: SchemaProbe
    var codingPath: [any CodingKey] { [] }
    var allKeys: [Key] { [] }

    func contains(_ key: Key) -> Bool {
        probe.optional.insert(key.stringValue)
        return true
    }

    func decodeNil(forKey _: Key) -> Bool { false }

    func decode<Value: Decodable>(_ type: Value.Type, forKey key: Key) throws -> Value {
        try probe.note(type, at: key, isRequired: !probe.optional.contains(key.stringValue))
        return try probe.inner(type)
    }

    func decodeIfPresent<Value: Decodable>(
        _ type: Value.Type, forKey key: Key
    ) throws -> Value? {
        try probe.note(type, at: key, isRequired: false)
        return nil
    }

    func nestedContainer<Nested: CodingKey>(
        keyedBy _: Nested.Type, forKey _: Key
    ) throws -> KeyedDecodingContainer<Nested> { throw Self.unknown }
    func nestedUnkeyedContainer(forKey _: Key) throws -> any UnkeyedDecodingContainer {
        throw Self.unknown
    }
    func superDecoder() throws -> any Decoder { throw Self.unknown }
    func superDecoder(forKey _: Key) throws -> any Decoder { throw Self.unknown }

    private static var unknown: Schemas.Failure {
        Schemas.Failure(description: "a type of the API reads in a way that has no schema")
    }
}

/// An empty list.
private struct Unkeyed: UnkeyedDecodingContainer {
    let probe: SchemaProbe
    var codingPath: [any CodingKey] { [] }
    var count: Int? { 0 }
    var isAtEnd: Bool { true }
    var currentIndex: Int { 0 }

    func decodeNil() throws -> Bool { throw Self.end }
    func decode<Value: Decodable>(_: Value.Type) throws -> Value { throw Self.end }
    func nestedContainer<Nested: CodingKey>(
        keyedBy _: Nested.Type
    ) throws -> KeyedDecodingContainer<Nested> { throw Self.end }
    func nestedUnkeyedContainer() throws -> any UnkeyedDecodingContainer { throw Self.end }
    func superDecoder() throws -> any Decoder { throw Self.end }

    private static var end: Schemas.Failure { Schemas.Failure(description: "the list is empty") }
}

private struct Single: SingleValueDecodingContainer {
    let probe: SchemaProbe
    var codingPath: [any CodingKey] { [] }

    func decodeNil() -> Bool { true }

    func decode<Value: Decodable>(_ type: Value.Type) throws -> Value {
        try probe.note(type)
        let value: Any? =
            switch type {
            case is String.Type: probe.text
            case is Bool.Type: false
            case is Double.Type: 0.0
            case let type as any FixedWidthInteger.Type: type.init(truncatingIfNeeded: 0)
            default: nil
            }
        return try value as? Value ?? probe.inner(type)
    }
}
