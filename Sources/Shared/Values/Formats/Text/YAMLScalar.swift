extension String {
    /// YAML 1.1 reads these as booleans or null (https://yaml.org/type/bool.html).
    private static let yamlKeywords: Set = [
        "y", "n", "yes", "no", "on", "off", "true", "false", "null",
    ]

    /// The text as a string that YAML 1.1 and 1.2 parsers read identically.
    package var yamlScalar: String {
        let isWord = allSatisfy { (letter: Character) -> Bool in
            letter.isASCII && (letter.isLetter || letter.isNumber || "-_./".contains(letter))
        }
        if isWord, let first, first.isLetter || first == "/",
            !Self.yamlKeywords.contains(lowercased())
        {
            return self
        }
        let escaped = unicodeScalars.map { scalar in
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
