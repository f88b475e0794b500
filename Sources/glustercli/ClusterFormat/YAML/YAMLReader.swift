/// Builds the tree of a single YAML document, within ``Limits``.
struct YAMLReader {
    /// A value that aliases can repeat, and what each repetition adds to the tree.
    private struct Anchor {
        let node: YAMLNode
        let values: Int
        let textBytes: Int
        let height: Int
    }

    private let events: YAMLEvents
    private var anchors: [String: Anchor] = [:]
    private var values = 0
    private var textBytes = 0

    private init(_ bytes: [UInt8]) { events = YAMLEvents(bytes) }

    static func document(_ bytes: [UInt8]) throws(Problem) -> YAMLNode {
        guard bytes.count <= Limits.fileBytes else {
            throw Problem(
                line: 1, message: "the file exceeds \(Limits.fileBytes >> 20) MiB; split it")
        }
        var reader = YAMLReader(bytes)
        guard let root = try reader.next(depth: 1), !root.isBlank else {
            throw Problem(line: 1, message: "the file is empty; see /usr/share/glustercli/examples")
        }
        if let second = try reader.next(depth: 1) {
            throw Problem(
                line: second.line, message: "the file has a second document; remove the ---")
        }
        return root
    }

    /// Returns nil at the end of the enclosing list, map or file.
    private mutating func next(depth: Int) throws(Problem) -> YAMLNode? {
        let event = try events.next()
        let line = event.line
        guard !event.hasTag else {
            throw Problem(
                line: line, message: "tags are not supported; quote a value that starts with !")
        }
        let (valuesBefore, bytesBefore) = (values, textBytes)
        let node: YAMLNode
        switch event.kind {
        case .end: return nil
        case .alias(let name):
            guard let anchor = anchors[name] else {
                throw Problem(
                    line: line, message: "unknown alias \(name.quoted); define it earlier with &")
            }
            try add(
                anchor.values, bytes: anchor.textBytes, depth: depth + anchor.height, line: line)
            return YAMLNode(anchor.node.content, line: line)
        case .scalar(let text, let isPlain):
            try add(1, bytes: text.utf8.count, depth: depth, line: line)
            guard !text.utf8.contains(0) else {
                throw Problem(line: line, message: "a value must not contain a NUL character")
            }
            node = YAMLNode(.scalar(text, isPlain: isPlain), line: line)
        case .list:
            try add(1, bytes: 0, depth: depth, line: line)
            var items: [YAMLNode] = []
            while let item = try next(depth: depth + 1) { items.append(item) }
            node = YAMLNode(.list(items), line: line)
        case .map:
            try add(1, bytes: 0, depth: depth, line: line)
            let entries = try readEntries(depth: depth + 1)
            node = YAMLNode(.map(entries), line: line)
        }
        if let name = event.anchor {
            anchors[name] = Anchor(
                node: node, values: values - valuesBefore, textBytes: textBytes - bytesBefore,
                height: Self.height(of: node))
        }
        return node
    }

    /// A map's own keys override those that `<<` merges (https://yaml.org/type/merge.html).
    private mutating func readEntries(depth: Int) throws(Problem) -> [YAMLNode.Entry] {
        var entries: [YAMLNode.Entry] = []
        var merged: [YAMLNode.Entry] = []
        var lines: [String: Int] = [:]
        while let key = try next(depth: depth), let value = try next(depth: depth) {
            guard case .scalar(let name, let isPlain) = key.content else {
                throw Problem(line: key.line, message: "a key must be text; put it in quotes")
            }
            if let first = lines.updateValue(key.line, forKey: name) {
                throw Problem(
                    line: key.line,
                    message: "duplicate key \(name.quoted); combine it with line \(first)")
            }
            guard name == "<<", isPlain else {
                entries.append(YAMLNode.Entry(key: name, value: value, line: key.line))
                continue
            }
            for item in value.items {
                guard let more = item.entries else {
                    throw Problem(line: key.line, message: "expected the alias of a map after <<")
                }
                merged += more
            }
        }
        for entry in merged where lines[entry.key] == nil {
            lines[entry.key] = entry.line
            entries.append(entry)
        }
        return entries
    }

    private mutating func add(_ count: Int, bytes: Int, depth: Int, line: Int) throws(Problem) {
        values += count
        textBytes += bytes
        guard depth <= Limits.depth else {
            throw Problem(
                line: line, message: "values are nested more than \(Limits.depth) levels deep")
        }
        guard values <= Limits.values, textBytes <= Limits.textBytes else {
            throw Problem(
                line: line,
                message: "with its aliases expanded, the file exceeds \(Limits.values) values or "
                    + "\(Limits.textBytes >> 20) MiB; split it")
        }
    }

    /// The number of levels below `node`.
    private static func height(of node: YAMLNode) -> Int {
        let heights: [Int]
        switch node.content {
        case .scalar: heights = []
        case .list(let items): heights = items.map { height(of: $0) }
        case .map(let entries): heights = entries.map { height(of: $0.value) }
        }
        guard let highest = heights.max() else { return 0 }
        return highest + 1
    }
}
