/// A YAML value and its line. Scalars have no type, so `off` and `010` stay as they were typed.
struct YAMLNode: Sendable {
    enum Content: Sendable {
        /// `isPlain` is true if the text has no quotes.
        case scalar(String, isPlain: Bool)
        case list([YAMLNode])
        case map([Entry])
    }

    struct Entry: Sendable {
        var key: String
        var value: YAMLNode
        /// The line of the key.
        var line = 0
    }

    let content: Content
    /// Counted from 1, or 0 for a value that is not from a file.
    let line: Int

    init(_ content: Content, line: Int = 0) {
        self.content = content
        self.line = line
    }

    var text: String? {
        guard case .scalar(let text, _) = content else { return nil }
        return text
    }

    /// True if nothing follows the key or the dash.
    var isBlank: Bool {
        guard case .scalar(let text, let isPlain) = content else { return false }
        return isPlain && text.isEmpty
    }

    /// The elements of a list. Any other value is its own only element.
    var items: [YAMLNode] {
        guard case .list(let items) = content else { return [self] }
        return items
    }

    var entries: [Entry]? {
        guard case .map(let entries) = content else { return nil }
        return entries
    }

    /// The entries of a map, or of its short form, a list of the keys.
    var namedEntries: [Entry]? {
        if let entries { return entries }
        guard case .list(let items) = content else { return nil }
        var result: [Entry] = []
        for item in items {
            guard let key = item.text else { return nil }
            result.append(Entry(key: key, value: YAMLNode(.map([])), line: item.line))
        }
        return result
    }

    /// Returns the line of the deepest key of `path` that exists.
    func nearestLine(to path: [String]) -> Int {
        var node = self
        var nearest = line
        for key in path {
            let all: [Entry] = node.namedEntries ?? []
            let exact: Entry? = all.first { $0.key == key }
            guard let entry = exact ?? all.first(where: { $0.key.lowercased() == key }) else {
                break
            }
            node = entry.value
            nearest = entry.line
        }
        return nearest
    }
}
