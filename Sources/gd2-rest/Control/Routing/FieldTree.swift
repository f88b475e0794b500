import FoundationEssentials

/// The field names of a JSON document, without the values. A null field counts as absent, and so
/// does `"dry-run": false`.
struct FieldTree {
    /// Keyed by name, or by index in a list. Nil for a scalar, and for a value beyond the limits.
    var children: [String: FieldTree]?

    /// Returns an empty tree if `json` is not valid.
    static func parse(_ json: Data) -> FieldTree {
        (try? JSONDecoder().decode(Document.self, from: json))?.tree ?? FieldTree()
    }

    /// Returns the path of each field that is missing from `known`, in order.
    func paths(missingFrom known: FieldTree) -> [[String]] {
        guard let children, let expected = known.children else { return [] }
        var found: [[String]] = []
        for (name, child) in children.sorted(by: { $0.key < $1.key }) {
            guard let match = expected[name] else {
                found.append([name])
                continue
            }
            for path in child.paths(missingFrom: match) { found.append([name] + path) }
        }
        return found
    }

    private struct Name: CodingKey {
        let stringValue: String
        var intValue: Int? { nil }

        init?(stringValue: String) { self.stringValue = stringValue }
        init?(intValue: Int) { return nil }
    }

    private struct Document: Decodable {
        let tree: FieldTree

        init(from decoder: any Decoder) throws {
            var budget = Limits.comparedValues
            tree = try FieldTree.read(decoder, depth: 0, budget: &budget)
        }
    }

    /// Lists either all children of a value or none, so that a limit never makes a field unknown.
    private static func read(_ decoder: any Decoder, depth: Int, budget: inout Int) throws
        -> FieldTree
    {
        guard depth < Limits.comparedDepth else { return FieldTree() }
        var children: [String: FieldTree] = [:]
        if let object = try? decoder.container(keyedBy: Name.self) {
            let keys = object.allKeys
            let descends = keys.count <= budget
            guard descends || depth == 0 else { return FieldTree() }
            if descends { budget -= keys.count }
            for key in keys {
                if try object.decodeNil(forKey: key) { continue }
                if UnknownFields.isDryRun(key.stringValue),
                    (try? object.decode(Bool.self, forKey: key)) == false
                {
                    continue
                }
                var child = FieldTree()
                if descends {
                    let value = try object.superDecoder(forKey: key)
                    child = try read(value, depth: depth + 1, budget: &budget)
                }
                children[key.stringValue] = child
            }
            return FieldTree(children: children)
        }
        guard var list = try? decoder.unkeyedContainer(), let count = list.count, count <= budget
        else { return FieldTree() }
        budget -= count
        for index in 0..<count {
            let value = try list.superDecoder()
            children["\(index)"] = try read(value, depth: depth + 1, budget: &budget)
        }
        return FieldTree(children: children)
    }
}

/// A decoder without input, which tests a name against the coding keys of a type.
struct KeyProbe: Decoder {
    private enum Outcome: Error { case declared, undeclared }

    let name: String
    var codingPath: [any CodingKey] { [] }
    var userInfo: [CodingUserInfoKey: Any] { [:] }

    /// Whether `name` is a top-level field of `type`.
    static func isField(_ name: String, of type: Any.Type?) -> Bool {
        guard let type, let decodable = type as? any Decodable.Type else { return false }
        do {
            _ = try decodable.init(from: KeyProbe(name: name))
            return false
        } catch {
            return (error as? Outcome) == Outcome.declared
        }
    }

    func container<Key: CodingKey>(keyedBy _: Key.Type) throws -> KeyedDecodingContainer<Key> {
        throw Key(stringValue: name) == nil ? Outcome.undeclared : Outcome.declared
    }

    func unkeyedContainer() throws -> any UnkeyedDecodingContainer { throw Outcome.undeclared }

    func singleValueContainer() throws -> any SingleValueDecodingContainer {
        throw Outcome.undeclared
    }
}
