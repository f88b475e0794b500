import Formats

/// Explains common syntax errors better than the TOML parser, which reports an unquoted address as
/// a malformed floating-point number.
enum SyntaxCause {
    /// Returns nil if the line has none of the known mistakes. `kinds` holds the default values.
    static func find(at number: Int, in text: String, _ kinds: [String: Setting]) -> String? {
        let lines = text.allLines
        guard lines.indices.contains(number - 1) else { return nil }
        let line = lines[number - 1]
        if let typed = line.unicodeScalars.first(where: isTypeset) {
            let code = String(typed.value, radix: 16, uppercase: true)
            let name = typed.properties.generalCategory == .spaceSeparator ? "space" : "quote"
            return "this line has a typographic \(name), U+\(code.count < 4 ? "00" : "")\(code); "
                + "replace it with a plain \(name)"
        }
        return missingQuotes(in: line.prefix { $0 != "#" }, kinds)
    }

    private static func missingQuotes(in line: Substring, _ kinds: [String: Setting]) -> String? {
        let parts = line.split(separator: "=", maxSplits: 1).map(\.withoutOuterBlanks)
        guard parts.count == 2, !parts[1].isEmpty else { return nil }
        let (key, value) = (String(parts[0]), String(parts[1]))
        guard !value.contains(where: { "\"'{=".contains($0) }) else { return nil }
        var quoted = "\"\(value)\""
        // An unknown key may be an entry of a table, whose values are strings.
        switch kinds[ConfigurationReader.camelCase(key)] ?? .text("") {
        case .bool, .table: return nil
        case .integer: if Int(value) != nil || Setting.size(value, key) == nil { return nil }
        case .text: break
        case .list:
            if value.hasPrefix("["), value.hasSuffix("]") {
                let entries = value.dropFirst().dropLast().split(separator: ",")
                let list = entries.map { "\"\($0.withoutOuterBlanks)\"" }.joined(separator: ", ")
                quoted = "[\(list)]"
            }
        }
        return "the value of \(key) needs quotes: write \(key) = \(quoted)"
    }

    /// True for the typographic spaces and quotes that word processors and web pages use.
    private static func isTypeset(_ scalar: Unicode.Scalar) -> Bool {
        switch scalar.properties.generalCategory {
        case .spaceSeparator: scalar != " "
        case .initialPunctuation, .finalPunctuation: true
        default: false
        }
    }
}
