import HashTreeCollections

/// A dictionary whose copies share what is the same in them. Changing one entry of a copy costs the
/// same however many there are.
public struct SharedTable<Key: Hashable & Sendable, Value: Sendable>: Sendable {
    private var tree = TreeDictionary<Key, Value>()

    public init() {}

    public subscript(key: Key) -> Value? {
        get { tree[key] }
        set { tree[key] = newValue }
    }

    public var count: Int { tree.count }
    public var isEmpty: Bool { tree.isEmpty }
    /// In no order.
    public var keys: some Collection<Key> & Sendable { tree.keys }
    public var values: some Collection<Value> & Sendable { tree.values }
}

extension SharedTable: Equatable where Value: Equatable {}
