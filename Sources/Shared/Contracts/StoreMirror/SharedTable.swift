import HashTreeCollections

/// A dictionary whose copies share structure. The cost of changing one entry in a copy does not
/// depend on the dictionary's size.
public struct SharedTable<Key: Hashable & Sendable, Value: Sendable>: Sendable {
    private var tree = TreeDictionary<Key, Value>()

    public init() {}

    public subscript(key: Key) -> Value? {
        get { tree[key] }
        set { tree[key] = newValue }
    }

    public var count: Int { tree.count }
    public var isEmpty: Bool { tree.isEmpty }
    /// Unordered.
    public var keys: some Collection<Key> & Sendable { tree.keys }
    public var values: some Collection<Value> & Sendable { tree.values }
}

extension SharedTable: Equatable where Value: Equatable {}
