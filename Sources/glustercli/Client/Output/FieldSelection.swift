import GlusterModel

/// The fields that `--fields` selects from a response, or from each item of a list.
struct FieldSelection {
    let value: JSONValue
    let rows: [[String]]
    /// An unknown field is only a warning: optional fields can be absent, and any change has
    /// already been made.
    let warning: String?

    init(_ names: [String], of whole: JSONValue) {
        let isList = if case .array = whole { true } else { false }
        let items = isList ? whole.elements : [whole]
        let picked = items.map { item in
            JSONValue.object(
                Dictionary(names.map { ($0, Self.find($0.lowercased()[...], in: item)) }) { $1 })
        }
        value = isList ? .array(picked) : picked[0]
        rows = picked.map { item in names.map { item[$0] == .null ? "-" : item[$0].text.onOneLine }
        }
        let missing = names.first { name in
            !picked.isEmpty && picked.allSatisfy { $0[name] == .null }
        }
        let known = Set(items.flatMap(\.members.keys)).sorted().joined(separator: ", ")
        warning = missing.map {
            "warning: the response has no field \($0); available fields: \(known)"
        }
    }

    /// Keys can contain dots, as option names do. A path that crosses a list returns a list.
    static func find(_ path: Substring, in value: JSONValue) -> JSONValue {
        if case .array(let items) = value {
            let found = items.map { find(path, in: $0) }.filter { $0 != .null }
            return found.isEmpty
                ? .null : .array(found.flatMap { $0.elements.isEmpty ? [$0] : $0.elements })
        }
        let keys = value.members.keys.filter { "\(path).".hasPrefix($0.lowercased() + ".") }
        guard let key = keys.max(by: { $0.count < $1.count }) else { return .null }
        let rest = path.dropFirst(key.count + 1)
        return rest.isEmpty ? value[key] : find(rest, in: value[key])
    }
}
