/// How one type of value is read from a cluster file, and written to it.
struct Format<Value> {
    /// Returns nil only after it has reported a problem.
    let read: (YAMLNode, Position) -> Value?
    let write: (Value) -> YAMLNode
    /// The keys below the value, such as `volumes.size`. Tests compare them with the JSON Schema.
    var keys: [String] = []

    /// A single value. `parse` returns nil if the text is not what `expected` describes.
    static func scalar(
        _ expected: String, isPlain: Bool = true, parse: @escaping (String) -> Value?,
        show: @escaping (Value) -> String
    ) -> Format<Value> {
        Format<Value>(
            read: { (node: YAMLNode, position: Position) -> Value? in
                guard let text = node.text, !node.isBlank else {
                    position.report("expected \(expected)")
                    return nil
                }
                if let value = parse(text) { return value }
                position.report("invalid value \(text.quoted); expected \(expected)")
                return nil
            },
            write: { (value: Value) -> YAMLNode in YAMLNode(.scalar(show(value), isPlain: isPlain))
            })
    }

    /// A list. One element needs no brackets.
    func list(allowsEmpty: Bool = true) -> Format<[Value]> {
        Format<[Value]>(
            read: { (node: YAMLNode, position: Position) -> [Value]? in
                if node.items.isEmpty, !allowsEmpty {
                    position.report("expected at least one value")
                }
                return node.items.compactMap { self.read($0, position.at($0.line)) }
            },
            write: { (values: [Value]) -> YAMLNode in YAMLNode(.list(values.map(self.write))) })
    }
}
