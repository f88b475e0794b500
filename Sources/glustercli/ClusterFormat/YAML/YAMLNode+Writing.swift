import Formats

extension YAMLNode {
    /// YAML 1.2, 7.4.2: a key without `?` ends within 1,024 characters.
    private static let implicitKeyBytes = 1_000

    /// The value as YAML, with one line for each key and for each element of a long list.
    var lines: [String] {
        if let inline { return [inline] }
        guard let entries else { return items.flatMap(Self.itemLines) }
        return entries.flatMap(Self.entryLines)
    }

    /// Nil unless the value fits on the line of its key.
    private var inline: String? {
        switch content {
        case .scalar(let text, let isPlain): return isPlain ? text : text.yamlScalar
        case .map(let entries): return entries.isEmpty ? "{}" : nil
        case .list(let items):
            let parts: [String] = items.compactMap { $0.inline }
            let joined = parts.joined(separator: ", ")
            return parts.count == items.count && joined.utf8.count <= 70 ? "[\(joined)]" : nil
        }
    }

    private static func itemLines(_ item: YAMLNode) -> [String] {
        item.lines.enumerated().map { $0.offset == 0 ? "- \($0.element)" : "  \($0.element)" }
    }

    private static func entryLines(_ entry: Entry) -> [String] {
        var key = entry.key.yamlScalar
        var result: [String] = []
        if key.utf8.count > implicitKeyBytes {
            result.append("? \(key)")
            key = ""
        }
        if let value = entry.value.inline {
            result.append("\(key): \(value)")
        } else {
            result.append("\(key):")
            for line in entry.value.lines { result.append("  \(line)") }
        }
        return result
    }
}
