import Formats
import GlusterModel

/// Writes JSON values as YAML that 1.1 and 1.2 parsers read identically.
enum YAML {
    static func text(_ value: JSONValue) -> String { lines(value).map { $0 + "\n" }.joined() }

    private static func lines(_ value: JSONValue) -> [String] {
        switch value {
        case .null: ["null"]
        case .bool, .integer, .unsigned, .number: [value.text]
        case .string(let text): [text.yamlScalar]
        case .array(let items):
            items.isEmpty
                ? ["[]"]
                : items.flatMap { lines($0).enumerated().map { ($0 == 0 ? "- " : "  ") + $1 } }
        case .object(let members):
            members.isEmpty ? ["{}"] : members.sorted { $0.key < $1.key }.flatMap(member)
        }
    }

    private static func member(_ key: String, _ value: JSONValue) -> [String] {
        if value.members.isEmpty, value.elements.isEmpty {
            return lines(value).map { "\(key.yamlScalar): \($0)" }
        }
        return ["\(key.yamlScalar):"] + lines(value).map { "  " + $0 }
    }
}
