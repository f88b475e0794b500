import Glibc

/// Streams the entries of a directory, without `.` and `..`. A read error also ends the sequence,
/// so call ``hasFailed()`` after the last entry.
public final class DirectoryReader: Sequence, IteratorProtocol {
    public struct Entry {
        /// A file name need not be UTF-8.
        public let name: [UInt8]
        /// The `d_type` of readdir(3). Some file systems always report `DT_UNKNOWN`.
        public let type: UInt8
        public var text: String { String(decoding: name, as: UTF8.self) }
    }

    private let stream: OpaquePointer
    private var failure: Int32 = 0

    /// Returns nil, with `errno` set, if the directory cannot be opened.
    public init?(bytes path: [UInt8]) {
        guard let stream = opendir(path + [0]) else { return nil }
        self.stream = stream
    }

    public convenience init?(_ path: String) { self.init(bytes: Array(path.utf8)) }

    deinit {
        let code = errno
        closedir(stream)
        errno = code
    }

    /// The descriptor is closed when the reader is released.
    public var descriptor: Int32 { dirfd(stream) }

    /// The position after the last entry. Linux file systems keep it valid for later readers,
    /// because NFS depends on that.
    public var position: Int { telldir(stream) }

    public func seek(to position: Int) { seekdir(stream, position) }

    public func next() -> Entry? {
        while failure == 0 {
            errno = 0
            guard let entry = readdir(stream) else {
                failure = errno
                break
            }
            // The entry may be shorter than its C type, so read only up to the NUL.
            let name = withUnsafeBytes(of: &entry.pointee.d_name) { Array($0.prefix { $0 != 0 }) }
            let isDots = name.count <= 2 && name.allSatisfy { $0 == UInt8(ascii: ".") }
            if !isDots { return Entry(name: name, type: entry.pointee.d_type) }
        }
        return nil
    }

    /// Returns true, with `errno` set, if a read error ended the sequence.
    public func hasFailed() -> Bool {
        if failure != 0 { errno = failure }
        return failure != 0
    }
}
