/// The keys of one type of object, in the order in which they are written.
struct KeyTable<Object> {
    private struct Row {
        let key: String
        let isRequired: Bool
        let read: (YAMLNode, Position, inout Object) -> Void
        let write: (Object) -> YAMLNode?
    }

    /// The object before any key is read.
    private let blank: Object
    private var rows: [Row] = []
    private var keys: [String] = []

    init(_ blank: Object) { self.blank = blank }

    mutating func require<Value>(
        _ key: String, _ property: WritableKeyPath<Object, Value>, _ format: Format<Value>
    ) {
        add(
            key, format, isRequired: true, get: { $0[keyPath: property] },
            set: { $0[keyPath: property] = $1 })
    }

    /// Adds a key whose property is nil if the key is absent.
    mutating func allow<Value>(
        _ key: String, _ property: WritableKeyPath<Object, Value?>, _ format: Format<Value>
    ) {
        add(
            key, format, isRequired: false, get: { $0[keyPath: property] },
            set: { $0[keyPath: property] = $1 })
    }

    /// Adds a key whose property keeps its initial value if the key is absent.
    mutating func preset<Value: Equatable>(
        _ key: String, _ property: WritableKeyPath<Object, Value>, _ format: Format<Value>
    ) {
        let initial: Value = blank[keyPath: property]
        let changed = { (object: Object) -> Value? in
            let value: Value = object[keyPath: property]
            return value == initial ? nil : value
        }
        add(key, format, isRequired: false, get: changed, set: { $0[keyPath: property] = $1 })
    }

    /// One object.
    var single: Format<Object> {
        Format<Object>(
            read: { self.read($0, at: $1) }, write: { YAMLNode(.map(self.entries(of: $0))) },
            keys: keys)
    }

    /// A map from names to objects, or a list of the names if no object has a key.
    func named(_ property: WritableKeyPath<Object, String>, _ names: Format<String>) -> Format<
        [Object]
    > {
        Format<[Object]>(
            read: { self.readAll($0, at: $1, property, names) },
            write: { (objects: [Object]) -> YAMLNode in
                var all: [YAMLNode.Entry] = []
                var hasKeys = false
                for object in objects {
                    let own = self.entries(of: object)
                    if !own.isEmpty { hasKeys = true }
                    all.append(
                        YAMLNode.Entry(key: object[keyPath: property], value: YAMLNode(.map(own))))
                }
                if hasKeys { return YAMLNode(.map(all)) }
                return YAMLNode(.list(all.map { names.write($0.key) }))
            }, keys: keys)
    }

    private mutating func add<Value>(
        _ key: String, _ format: Format<Value>, isRequired: Bool,
        get getValue: @escaping (Object) -> Value?,
        set setValue: @escaping (inout Object, Value) -> Void
    ) {
        keys.append(key)
        for inner in format.keys { keys.append("\(key).\(inner)") }
        let row = Row(
            key: key, isRequired: isRequired,
            read: { (node: YAMLNode, position: Position, object: inout Object) in
                if let value = format.read(node, position) { setValue(&object, value) }
            },
            write: { (object: Object) -> YAMLNode? in getValue(object).map(format.write) })
        rows.append(row)
    }

    private func entries(of object: Object) -> [YAMLNode.Entry] {
        rows.compactMap { (row: Row) -> YAMLNode.Entry? in
            guard let value = row.write(object) else { return nil }
            return YAMLNode.Entry(key: row.key, value: value)
        }
    }

    private func read(_ node: YAMLNode, at position: Position) -> Object? {
        let known: [String] = rows.map { $0.key }
        guard let given = node.entries else {
            let examples = known.prefix(3).joined(separator: ", ")
            position.report("expected KEY: VALUE pairs, with keys such as \(examples)")
            return nil
        }
        var object = blank
        var hasUnknown = false
        for entry in given {
            guard let index = known.firstIndex(of: entry.key) else {
                position.at(entry.line).report(
                    "unknown key \(entry.key.quoted); \(entry.key.suggestion(among: known))")
                hasUnknown = true
                continue
            }
            rows[index].read(entry.value, position.inside(entry), &object)
        }
        // An unknown key is usually the missing key, misspelled.
        guard !hasUnknown else { return nil }
        for row in rows where row.isRequired && !given.contains(where: { $0.key == row.key }) {
            position.report("the key \(row.key.quoted) is required")
        }
        return object
    }

    private func readAll(
        _ node: YAMLNode, at position: Position, _ property: WritableKeyPath<Object, String>,
        _ names: Format<String>
    ) -> [Object]? {
        guard let given = node.namedEntries else {
            position.report("expected NAME: {KEY: VALUE} entries without dashes, or [NAME, NAME]")
            return nil
        }
        var objects: [Object] = []
        var lines: [String: Int] = [:]
        for entry in given {
            let here = position.at(entry.line)
            guard let name = names.read(YAMLNode(.scalar(entry.key, isPlain: false)), here) else {
                continue
            }
            if let first = lines.updateValue(entry.line, forKey: name) {
                here.report("this entry is already listed on line \(first)")
            }
            let value = entry.value.isBlank ? YAMLNode(.map([])) : entry.value
            guard var object = read(value, at: position.inside(entry)) else { continue }
            object[keyPath: property] = name
            objects.append(object)
        }
        return objects
    }
}
