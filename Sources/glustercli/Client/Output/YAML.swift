import GlusterModel

/// Writes JSON values as YAML that 1.1 and 1.2 parsers read identically. The YAML package depends
/// on all of Foundation, which would slow down the start of every command.
enum YAML {
    /// YAML 1.1 reads these as booleans or null (https://yaml.org/type/bool.html).
    private static let keywords: Set = [
        "y", "n", "yes", "no", "on", "off", "true", "false", "null",
    ]

    static func text(_ value: JSONValue) -> String { lines(value).map { $0 + "\n" }.joined() }

    private static func lines(_ value: JSONValue) -> [String] {
        switch value {
        case .null: ["null"]
        case .bool, .integer, .unsigned, .number: [value.text]
        case .string(let text): [scalar(text)]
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
            return lines(value).map { "\(scalar(key)): \($0)" }
        }
        return ["\(scalar(key)):"] + lines(value).map { "  " + $0 }
    }

    private static func scalar(_ text: String) -> String {
        let isWord = text.utf8.allSatisfy { $0.isDigitOrLetter || "-_./".utf8.contains($0) }
        if isWord, let first = text.first, first.isLetter || first == "/",
            !keywords.contains(text.lowercased())
        {
            return text
        }
        let escaped = text.unicodeScalars.map { scalar in
            switch scalar.value {
            case 0x22, 0x5c: "\\\(scalar)"
            case 0..<0x20, 0x7f...0x9f, 0x2028, 0x2029, 0xfeff, 0xfffe, 0xffff:
                "\\u\(String(0x10000 + scalar.value, radix: 16).dropFirst())"
            default: String(scalar)
            }
        }
        return "\"\(escaped.joined())\""
    }
}
