import Glibc

/// Reads the bbolt database in a store snapshot, which etcd's tools cannot do without a server.
///
/// The format is in bbolt's internal/common (meta.go, page.go, bucket.go). Numbers have the host's
/// byte order. In a snapshot, the first meta page is the current one (tx.go, `WriteTo`).
struct BoltFile {
    struct Unreadable: Error, CustomStringConvertible {
        var description = "the file is not an etcd database"
    }

    typealias Visit = (_ key: ArraySlice<UInt8>, _ value: ArraySlice<UInt8>) throws -> Void

    private let descriptor: Int32
    private let fileBytes: Int
    private var pageBytes = 0
    /// No page is read twice, so a tree that exceeds this budget has a cycle.
    private var bytesLeft: Int

    private static let magic = 0xED0C_DAED
    /// The size of a page header, a page element and a bucket header.
    private static let headerBytes = 16
    private static let (branchFlag, leafFlag) = (1, 2)

    /// Visits the entries of a top-level bucket in the order of their keys. Blocks.
    static func read(bucket name: String, of path: String, _ visit: Visit) throws {
        let descriptor = open(path, O_RDONLY | O_CLOEXEC)
        guard descriptor >= 0 else {
            throw Unreadable(description: String(cString: strerror(errno)))
        }
        defer { close(descriptor) }
        let size = lseek(descriptor, 0, SEEK_END)
        var file = BoltFile(descriptor: descriptor, fileBytes: size, bytesLeft: size)
        let meta = try file.bytes(at: headerBytes, count: 24)
        file.pageBytes = try meta.number(UInt32.self, at: 8)
        guard try meta.number(UInt32.self, at: 0) == magic, file.pageBytes >= 512 else {
            throw Unreadable()
        }
        var bucket: [UInt8] = []
        let buckets = try file.page(meta.number(UInt64.self, at: 16))
        try file.walk(from: buckets) { key, value in
            if key.elementsEqual(name.utf8) { bucket = Array(value) }
        }
        let root = try bucket.number(UInt64.self, at: 0)
        // The only page of a small bucket follows the bucket's header.
        let first = try root == 0 ? Array(bucket.dropFirst(headerBytes)) : file.page(root)
        try file.walk(from: first, visit)
    }

    private mutating func walk(from root: [UInt8], _ visit: Visit) throws {
        var current = root
        var pending: [Int] = []
        while true {
            let count = try current.number(UInt16.self, at: 10)
            let elements = (0..<count).map { ($0 + 1) * Self.headerBytes }
            switch try current.number(UInt16.self, at: 8) {
            case Self.branchFlag:
                for element in elements.reversed() {
                    pending.append(try current.number(UInt64.self, at: element + 8))
                }
            case Self.leafFlag:
                for element in elements {
                    let key = try element + current.number(UInt32.self, at: element + 4)
                    let value = try key + current.number(UInt32.self, at: element + 8)
                    let end = try value + current.number(UInt32.self, at: element + 12)
                    guard end <= current.count else { throw Unreadable() }
                    try visit(current[key..<value], current[value..<end])
                }
            default: throw Unreadable()
            }
            guard let next = pending.popLast() else { return }
            current = try page(next)
        }
    }

    /// Returns a page with its overflow pages.
    private mutating func page(_ id: Int) throws -> [UInt8] {
        let pages = fileBytes / pageBytes
        guard id < pages else { throw Unreadable() }
        let first = try bytes(at: id * pageBytes, count: pageBytes)
        let overflow = try first.number(UInt32.self, at: 12)
        guard id + overflow < pages else { throw Unreadable() }
        return try first + bytes(at: (id + 1) * pageBytes, count: overflow * pageBytes)
    }

    private mutating func bytes(at offset: Int, count: Int) throws -> [UInt8] {
        guard count <= bytesLeft else { throw Unreadable() }
        bytesLeft -= count
        var buffer = [UInt8](repeating: 0, count: count)
        let received = pread(descriptor, &buffer, count, offset)
        guard received >= 0 else {
            throw Unreadable(description: String(cString: strerror(errno)))
        }
        guard received == count else { throw Unreadable() }
        return buffer
    }
}

extension [UInt8] {
    fileprivate func number<Number: FixedWidthInteger & BitwiseCopyable>(
        _ type: Number.Type, at offset: Int
    ) throws -> Int {
        guard offset + MemoryLayout<Number>.size <= count else { throw BoltFile.Unreadable() }
        return Int(clamping: withUnsafeBytes { $0.loadUnaligned(fromByteOffset: offset, as: type) })
    }
}
