import CoreFoundation
import Glibc
import HostSystem

/// A file or directory that was reached without following a symbolic link. Users control the names
/// on a brick, so root must not change attributes through a plain path.
final class PinnedFile {
    /// A file name need not be UTF-8.
    typealias Name = [UInt8]

    /// `O_PATH` of open(2), which Swift's Glibc does not define.
    private static let pathOnly: Int32 = 0o10_000_000
    /// `XATTR_SIZE_MAX`.
    private static let valueBytesMax = 64 << 10

    private let descriptor: Int32
    /// For messages.
    let path: String

    init(root: String) throws(FileError) {
        let descriptor = open(root, Self.pathOnly | O_DIRECTORY | O_CLOEXEC)
        guard descriptor >= 0 else { throw FileError(root, "open", errno) }
        self.descriptor = descriptor
        path = root
    }

    private init(descriptor: Int32, path: String) {
        self.descriptor = descriptor
        self.path = path
    }

    deinit { close(descriptor) }

    /// Returns nil if the entry has been removed, or is not a directory although one is expected.
    func child(_ name: Name, isDirectory: Bool = true) throws(FileError) -> PinnedFile? {
        let path = "\(path)/\(String(decoding: name, as: UTF8.self))"
        let flags = Self.pathOnly | O_NOFOLLOW | O_CLOEXEC | (isDirectory ? O_DIRECTORY : 0)
        let child = openat(descriptor, name.map(CChar.init(truncatingIfNeeded:)) + [0], flags)
        if child >= 0 { return PinnedFile(descriptor: child, path: path) }
        let failure = FileError(path, "open", errno)
        guard failure.isGone else { throw failure }
        return nil
    }

    func directory(at names: [Name]) throws(FileError) -> PinnedFile? {
        var directory: PinnedFile? = self
        for name in names { directory = try directory?.child(name) }
        return directory
    }

    /// Visits this directory and those below it that lead to `names`.
    func forEachAncestor(of names: [Name], _ body: (PinnedFile) throws -> Void) throws {
        var ancestor = self
        try body(ancestor)
        for name in names.dropLast() {
            guard let child = try ancestor.child(name) else { return }
            ancestor = child
            try body(ancestor)
        }
    }

    func set(owner: uid_t, group: gid_t) throws(FileError) {
        try check("chown") { _ in chown(link, owner, group) == 0 }
    }

    func set(mode: mode_t) throws(FileError) {
        try check("chmod") { _ in chmod(link, mode) == 0 }
    }

    func status() throws(FileError) -> stat {
        var status = stat()
        try check("stat") { _ in fstat(descriptor, &status) == 0 }
        return status
    }

    func forEachEntry(_ body: (DirectoryReader.Entry) throws -> Void) throws {
        guard let reader = DirectoryReader(link) else { throw FileError(path, "opendir", errno) }
        for entry in reader { try body(entry) }
        if reader.hasFailed() { throw FileError(path, "readdir", errno) }
    }

    /// Returns nil if the attribute is absent.
    func attribute(_ name: String) throws(FileError) -> [UInt8]? {
        var value: [UInt8]?
        try check("getxattr") { xattrs in
            value = xattrs.read(name, atMost: 256)
            if value == nil, errno == ERANGE {
                value = xattrs.read(name, atMost: Self.valueBytesMax)
            }
            return value != nil || errno == ENODATA || errno == EOPNOTSUPP
        }
        return value
    }

    func attributeNames() throws(FileError) -> [String] {
        var names: [String] = []
        try check("listxattr") { xattrs in xattrs.names().map { names = $0 } != nil }
        return names
    }

    /// Nil removes the attribute.
    func set(_ name: String, to value: [UInt8]?, mode: Xattrs.Mode = .createOrReplace)
        throws(FileError)
    {
        try check("setxattr") { xattrs in
            guard let value else { return xattrs.remove(name) || errno == ENODATA }
            return xattrs.set(name, to: value, mode: mode) || errno == EEXIST
        }
    }

    /// The xattr calls reject an `O_PATH` descriptor, but accept its link.
    private var link: String { "/proc/self/fd/\(descriptor)" }

    private func check(_ call: String, _ body: (Xattrs) -> Bool) throws(FileError) {
        defer { withExtendedLifetime(self) {} }
        guard body(Xattrs(link)) else { throw FileError(path, call, errno) }
    }
}

extension FileError {
    /// Whether a client has removed or replaced the file.
    var isGone: Bool { [ENOENT, ESTALE, ENOTDIR].contains(code) }
}
