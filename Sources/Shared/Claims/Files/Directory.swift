import CLinux
import Glibc
import HostSystem

/// An open directory. All access is relative to its descriptor and follows no symbolic links, so it
/// can neither leave the directory nor reach the local disk after an unmount. Every call blocks.
package final class Directory: Sendable {
    /// A file name need not be UTF-8.
    typealias Name = [UInt8]

    let descriptor: Int32
    /// For error messages.
    let label: String

    private static let flags = O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC

    package convenience init(_ path: String, label: String) throws {
        let descriptor = open(path, Self.flags)
        guard descriptor >= 0 else { throw FileError(label, "open", errno) }
        self.init(descriptor, label: label)
    }

    private init(_ descriptor: Int32, label: String) {
        self.descriptor = descriptor
        self.label = label
    }

    deinit { close(descriptor) }

    /// A path that refers to this directory while it is open (proc(5)).
    package var path: String { "/proc/self/fd/\(descriptor)" }

    /// Returns nil if the directory does not exist. A symbolic link is an error.
    func child(_ name: Name) throws -> Directory? {
        let child = openat(descriptor, name.terminated, Self.flags)
        guard try succeeded(child, "open", name, except: [ENOENT]) else { return nil }
        return Directory(child, label: label(of: name))
    }

    /// Returns nil if a component of `path` does not exist.
    func descendant(_ path: String) throws -> Directory? {
        let found = gd2_open_directory_below(descriptor, path)
        guard try succeeded(found, "open", Name(path.utf8), except: [ENOENT]) else { return nil }
        return Directory(found, label: path.isEmpty ? label : label(of: Name(path.utf8)))
    }

    /// Opens a directory, and creates it first if necessary.
    func makeChild(_ name: Name, mode: mode_t) throws -> Directory {
        if let child = try child(name) { return child }
        try succeeded(mkdirat(descriptor, name.terminated, mode), "mkdir", name, except: [EEXIST])
        guard let child = try child(name) else { throw FileError(label(of: name), "open", ENOENT) }
        return child
    }

    func names() throws -> [Name] {
        guard let reader = DirectoryReader(path) else { throw FileError(label, "open", errno) }
        let names = reader.map(\.name)
        guard !reader.hasFailed() else { throw FileError(label, "read", errno) }
        return names
    }

    /// Returns the target of a symbolic link, or nil if the link does not exist.
    func link(_ name: Name) throws -> Name? {
        var target = [CChar](repeating: 0, count: Int(PATH_MAX))
        let count = try followingMigration(of: name, "readlink") {
            readlinkat(descriptor, name.terminated, &target, Int(PATH_MAX))
        }
        guard let count else { return nil }
        return target.prefix(count).map(UInt8.init(bitPattern:))
    }

    /// Does nothing if the name exists.
    func makeLink(_ name: Name, to target: Name) throws {
        let result = symlinkat(target.terminated, descriptor, name.terminated)
        try succeeded(result, "symlink", name, except: [EEXIST])
    }

    /// Does nothing if the file does not exist.
    func removeFile(_ name: Name) throws {
        // Locates a migrated link: `dht_unlink_cbk` treats a miss on the old set as success.
        _ = try? link(name)
        _ = try followingMigration(of: name, "unlink") {
            Int(unlinkat(descriptor, name.terminated, 0))
        }
    }

    /// Returns the result of a system call on `name`, or nil if the file does not exist.
    ///
    /// After a rebalance moves a symbolic link, a client still sends calls to the old set. A lookup
    /// corrects this only for regular files (dht-common.c, `dht_revalidate_cbk`), but listing the
    /// directory corrects it for links too (`dht_readdirp_cbk`).
    func followingMigration(of name: Name, _ call: String, _ body: () -> Int) throws -> Int? {
        var isListed = false
        for _ in 0..<Limits.staleTries {
            let result = body()
            let code = errno
            if result >= 0 { return result }
            if code == ENOENT, !isListed { return nil }
            guard code == ESTALE || code == ENOENT else {
                throw FileError(label(of: name), call, code)
            }
            isListed = try names().contains(name)
        }
        throw FileError(label(of: name), call, ESTALE)
    }

    /// Does nothing if the directory does not exist.
    func removeEmptyChild(_ name: Name) throws {
        let result = unlinkat(descriptor, name.terminated, AT_REMOVEDIR)
        try succeeded(result, "rmdir", name, except: [ENOENT])
    }

    func rename(_ name: Name, to new: Name, in other: Directory) throws {
        let result = renameat(descriptor, name.terminated, other.descriptor, new.terminated)
        try succeeded(result, "rename", name)
    }

    /// Sets the mode and owner of a new claim's root.
    func prepare(uid: UInt32?, gid: UInt32?) throws {
        try succeeded(fchmod(descriptor, 0o755), "chmod")
        guard uid ?? gid != nil else { return }
        try succeeded(fchown(descriptor, uid ?? .max, gid ?? .max), "chown")
    }

    package func attribute(_ name: String) throws -> String? {
        let value = Xattrs(descriptor: descriptor).read(name, atMost: 256)
        try succeeded(value == nil ? -1 : 0, "getxattr", except: [ENODATA])
        return value.map(\.text)
    }

    package func attributeNames() throws -> [String] {
        guard let names = Xattrs(descriptor: descriptor).names() else {
            throw FileError(label, "listxattr", errno)
        }
        return names
    }

    package func setAttribute(_ name: String, to value: String) throws {
        let isSet = Xattrs(descriptor: descriptor).set(name, to: Name(value.utf8))
        try succeeded(isSet ? 0 : -1, "setxattr")
    }

    /// Does nothing if the attribute does not exist.
    package func removeAttribute(_ name: String) throws {
        let isRemoved = Xattrs(descriptor: descriptor).remove(name)
        try succeeded(isRemoved ? 0 : -1, "removexattr", except: [ENODATA])
    }

    func usage() throws -> MountUsage {
        var status = statvfs()
        try succeeded(fstatvfs(descriptor, &status), "statfs")
        func amounts(_ unit: UInt, total: UInt, free: UInt, available: UInt) -> MountUsage.Amounts {
            func scaled(_ count: UInt) -> Int64 { Int64(min(Double(count) * Double(unit), 0x1p62)) }
            return MountUsage.Amounts(
                total: scaled(total), used: scaled(total - min(total, free)),
                available: scaled(available))
        }
        return MountUsage(
            bytes: amounts(
                status.f_frsize, total: status.f_blocks, free: status.f_bfree,
                available: status.f_bavail),
            inodes: amounts(
                1, total: status.f_files, free: status.f_ffree, available: status.f_ffree))
    }

    /// Returns false if a system call failed with one of the `expected` errors, and throws if it
    /// failed with another.
    @discardableResult
    func succeeded(
        _ result: some BinaryInteger, _ call: String, _ name: Name? = nil,
        except expected: [Int32] = []
    ) throws -> Bool {
        let code = errno
        if result >= 0 { return true }
        if expected.contains(code) { return false }
        throw FileError(name.map(label(of:)) ?? label, call, code)
    }

    private func label(of name: Name) -> String { "\(label)/\(name.text)" }
}

extension [UInt8] {
    var terminated: [CChar] { map(CChar.init(truncatingIfNeeded:)) + [0] }
    var text: String { String(decoding: self, as: UTF8.self) }
}

extension String {
    var bytes: [UInt8] { Array(utf8) }
}
