import HashTreeCollections
public import StoreAPI

/// Keys and values, grouped by directory (`/gluster/<cluster>/<directory>/`) so that reading one
/// directory does not scan the others. Views share structure, so a change copies only the tree path
/// to its key.
public struct MirroredValues: Sendable {
    private var directories: [String: TreeDictionary<String, KeyValue>] = [:]
    public private(set) var count = 0

    public init() {}

    public init(_ values: some Sequence<KeyValue>) {
        for value in values { self[value.key] = value }
    }

    public var isEmpty: Bool { count == 0 }

    /// All values, unordered.
    public var all: some Sequence<KeyValue> { directories.values.lazy.flatMap(\.values) }

    public subscript(key: String) -> KeyValue? {
        get { directories[Self.directory(of: key)]?[key] }
        set {
            let directory = Self.directory(of: key)
            if let newValue {
                let old = directories[directory, default: [:]].updateValue(newValue, forKey: key)
                if old == nil { count += 1 }
            } else if directories[directory]?.removeValue(forKey: key) != nil {
                count -= 1
                if directories[directory]?.isEmpty == true { directories[directory] = nil }
            }
        }
    }

    /// Returns the values whose keys begin with `prefix`, unordered.
    public func below(_ prefix: String) -> [KeyValue] {
        let directory = Self.directory(of: prefix)
        guard Self.isWhole(directory) else {
            return all.filter { $0.key.utf8.starts(with: prefix.utf8) }
        }
        guard let found = directories[directory] else { return [] }
        if directory.utf8.count == prefix.utf8.count { return Array(found.values) }
        return found.values.filter { $0.key.utf8.starts(with: prefix.utf8) }
    }

    public func count(below prefix: String) -> Int {
        Self.isWhole(prefix)
            ? directories[prefix]?.count ?? below(prefix).count : below(prefix).count
    }

    private static let slashes = 4

    /// Returns the key up to its fourth slash, or up to its last slash if it has fewer.
    private static func directory(of key: String) -> String {
        let bytes = key.utf8
        var (seen, end) = (0, bytes.startIndex)
        var index = bytes.startIndex
        while index < bytes.endIndex, seen < slashes {
            let next = bytes.index(after: index)
            if bytes[index] == UInt8(ascii: "/") { (seen, end) = (seen + 1, next) }
            index = next
        }
        return String(key[..<end])
    }

    private static func isWhole(_ directory: String) -> Bool {
        directory.utf8.count { $0 == UInt8(ascii: "/") } == slashes
    }
}
