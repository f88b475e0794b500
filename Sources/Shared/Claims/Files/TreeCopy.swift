import Glibc
import HostSystem

/// Copies a directory tree with owners, modes, times, ACLs, user attributes, holes and hard links.
///
/// A container may change the source during the copy. `cp` resolves whole paths, so a directory
/// that is replaced with a symbolic link would make it copy the files of other claims.
struct TreeCopy {
    private typealias Name = Directory.Name

    private let top: Directory
    /// The first copy of each file with several links, by inode, relative to `top`.
    private var copies: [UInt64: Name] = [:]
    private var buffer = [UInt8](repeating: 0, count: Limits.copyBufferBytes)
    private let zeros = [UInt8](repeating: 0, count: Limits.copyBufferBytes)

    /// O_PATH of open(2), a GNU extension.
    private static let pathOnly: Int32 = 0o10_000_000
    private static let attributePrefixes = ["user.", "system.posix_acl_", "security.capability"]

    /// `target` must be empty, and no other process may write to it.
    static func copy(_ source: Directory, to target: Directory) throws {
        var copy = TreeCopy(top: target)
        try copy.copyDirectory(source, to: target, path: [], depth: 0)
    }

    private mutating func copyDirectory(
        _ source: Directory, to target: Directory, path: Name, depth: Int
    ) throws {
        guard depth <= Limits.copyDepth else {
            throw ClaimError(
                .refused, "cannot copy directories nested more than \(Limits.copyDepth) levels deep"
            )
        }
        var status = stat()
        try source.succeeded(fstat(source.descriptor, &status), "stat")
        for name in try source.names() {
            try copyEntry(name, of: source, to: target, path: path + name, depth: depth)
        }
        try Self.copyMetadata(status, from: source.descriptor, to: target.descriptor, target)
    }

    private mutating func copyEntry(
        _ name: Name, of source: Directory, to target: Directory, path: Name, depth: Int
    ) throws {
        // This descriptor pins the file's type without opening a device or a pipe.
        let file = openat(
            source.descriptor, name.terminated, Self.pathOnly | O_NOFOLLOW | O_CLOEXEC)
        guard try source.succeeded(file, "open", name, except: [ENOENT]) else { return }
        defer { close(file) }
        var status = stat()
        try source.succeeded(fstat(file, &status), "stat", name)
        switch status.st_mode & S_IFMT {
        case S_IFDIR:
            guard let child = try source.child(name) else { return }
            try copyDirectory(
                child, to: target.makeChild(name, mode: 0o700), path: path + "/".bytes,
                depth: depth + 1)
        case S_IFREG:
            if let first = copies[UInt64(status.st_ino)] {
                let result = linkat(
                    top.descriptor, first.terminated, target.descriptor, name.terminated, 0)
                if try target.succeeded(result, "link", name, except: [ENAMETOOLONG]) { return }
            }
            try copyFile(file, status, named: name, of: source, to: target)
            if status.st_nlink > 1, copies.count < Limits.hardLinksMax {
                copies[UInt64(status.st_ino)] = path
            }
        default: try Self.copySpecial(status, named: name, of: source, to: target)
        }
    }

    private mutating func copyFile(
        _ file: Int32, _ status: stat, named name: Name, of source: Directory, to target: Directory
    ) throws {
        let input = open("/proc/self/fd/\(file)", O_RDONLY | O_CLOEXEC)
        try source.succeeded(input, "open", name)
        defer { close(input) }
        let output = openat(
            target.descriptor, name.terminated, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0o600)
        try target.succeeded(output, "create", name)
        defer { close(output) }
        var offset = 0
        while offset < status.st_size {
            let count = pread(input, &buffer, min(buffer.count, status.st_size - offset), offset)
            try source.succeeded(count, "read", name)
            guard count > 0 else { break }
            let isHole = memcmp(buffer, zeros, count) == 0
            let written = isHole ? count : pwrite(output, buffer, count, offset)
            try target.succeeded(written, "write", name)
            offset += written
        }
        try target.succeeded(ftruncate(output, offset), "truncate", name)
        try target.succeeded(fsync(output), "fsync", name)
        try Self.copyMetadata(status, from: input, to: output, target)
    }

    private static func copySpecial(
        _ status: stat, named name: Name, of source: Directory, to target: Directory
    ) throws {
        let (directory, file) = (target.descriptor, name.terminated)
        let isLink = status.st_mode & S_IFMT == S_IFLNK
        if isLink {
            guard let text = try source.link(name) else { return }
            try target.makeLink(name, to: text)
        } else {
            try target.succeeded(
                mknodat(directory, file, status.st_mode, status.st_rdev), "mknod", name)
        }
        let (flags, times) = (AT_SYMLINK_NOFOLLOW, [status.st_atim, status.st_mtim])
        try target.succeeded(
            fchownat(directory, file, status.st_uid, status.st_gid, flags), "chown", name)
        if !isLink {
            try target.succeeded(
                fchmodat(directory, file, status.st_mode & 0o7777, 0), "chmod", name)
        }
        try target.succeeded(utimensat(directory, file, times, flags), "utimes", name)
    }

    /// Sets the owner first, because that clears capabilities and the set-user-ID bit.
    private static func copyMetadata(
        _ status: stat, from input: Int32, to output: Int32, _ target: Directory
    ) throws {
        try target.succeeded(fchown(output, status.st_uid, status.st_gid), "chown")
        let (old, new) = (Xattrs(descriptor: input), Xattrs(descriptor: output))
        let names = old.names()
        try target.succeeded(names == nil ? -1 : 0, "listxattr", except: [ENOTSUP])
        for name in names ?? [] where attributePrefixes.contains(where: name.hasPrefix) {
            let value = old.read(name, atMost: 64 << 10)
            try target.succeeded(value == nil ? -1 : 0, "getxattr", except: [ENODATA])
            if let value { try target.succeeded(new.set(name, to: value) ? 0 : -1, "setxattr") }
        }
        try target.succeeded(fchmod(output, status.st_mode & 0o7777), "chmod")
        try target.succeeded(futimens(output, [status.st_atim, status.st_mtim]), "utimes")
    }
}
