import Glibc

/// Crash-safe file operations: atomic replacement of a small file, which leaves either the old or
/// the new contents, and appending.
public enum DurableFile {
    /// Returns nil if the file does not exist. Throws if it is unreadable, longer than `atMost`
    /// bytes or not a regular file, so that callers cannot mistake it for a missing file.
    public static func read(_ path: String, atMost: Int) throws(FileError) -> [UInt8]? {
        let descriptor = open(path, O_RDONLY | O_CLOEXEC | O_NONBLOCK)
        guard descriptor >= 0 else {
            if errno == ENOENT { return nil }
            throw FileError(path, "open", errno)
        }
        defer { close(descriptor) }
        var status = stat()
        guard fstat(descriptor, &status) == 0 else { throw FileError(path, "stat", errno) }
        guard status.st_mode & S_IFMT == S_IFREG else { throw FileError(path, "open", EISDIR) }
        guard status.st_size <= atMost else { throw FileError(path, "read", EFBIG) }
        var bytes = [UInt8](repeating: 0, count: Int(status.st_size))
        var filled = 0
        while filled < bytes.count {
            let count = bytes.withUnsafeMutableBytes { bytes in
                Glibc.read(
                    descriptor, bytes.baseAddress?.advanced(by: filled), bytes.count - filled)
            }
            guard count >= 0 else { throw FileError(path, "read", errno) }
            guard count > 0 else { break }
            filled += count
        }
        return Array(bytes.prefix(filled))
    }

    /// Returns the sorted names in a directory, or none if it does not exist. Throws if it is
    /// unreadable, so that callers cannot mistake it for an empty directory.
    public static func names(in directory: String) throws(FileError) -> [String] {
        if let names = directoryEntries(directory) { return names.sorted() }
        let code = errno
        guard code == ENOENT else { throw FileError(directory, "list", code) }
        return []
    }

    /// Replaces the file and syncs it to disk. `settle` can change the group or mode of the new
    /// file before it is renamed into place.
    public static func replace(
        _ path: String, with bytes: [UInt8], settle: (_ descriptor: Int32) -> Void = { _ in }
    ) throws(FileError) {
        let temporary = path + ".new"
        var isReplaced = false
        // A partial file would only waste space on a full disk.
        defer { if !isReplaced { unlink(temporary) } }
        unlink(temporary)
        let descriptor = open(temporary, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0o600)
        guard descriptor >= 0 else { throw FileError(path, "open", errno) }
        defer { close(descriptor) }
        try write(bytes, to: descriptor, temporary)
        settle(descriptor)
        guard fsync(descriptor) == 0 else { throw FileError(path, "fsync", errno) }
        guard rename(temporary, path) == 0 else { throw FileError(path, "rename", errno) }
        isReplaced = true
        try syncDirectory(of: path)
    }

    /// Appends `bytes` to an existing file and syncs it to disk. A failed write is rolled back, but
    /// a system crash can leave a partial write.
    public static func append(_ path: String, _ bytes: [UInt8]) throws(FileError) {
        let descriptor = open(path, O_WRONLY | O_APPEND | O_CLOEXEC)
        guard descriptor >= 0 else { throw FileError(path, "open", errno) }
        defer { close(descriptor) }
        let end = lseek(descriptor, 0, SEEK_END)
        do throws(FileError) {
            try write(bytes, to: descriptor, path)
            guard fdatasync(descriptor) == 0 else { throw FileError(path, "fdatasync", errno) }
        } catch {
            ftruncate(descriptor, end)
            throw error
        }
    }

    private static func write(
        _ bytes: [UInt8], to descriptor: Int32, _ path: String
    ) throws(FileError) {
        var written = 0
        while written < bytes.count {
            let count = bytes.withUnsafeBytes { bytes in
                Glibc.write(
                    descriptor, bytes.baseAddress?.advanced(by: written), bytes.count - written)
            }
            guard count > 0 else { throw FileError(path, "write", errno) }
            written += count
        }
    }

    /// A rename is durable only after the parent directory is synced.
    private static func syncDirectory(of path: String) throws(FileError) {
        let directory = path.lastIndex(of: "/").map { String(path[..<$0]) } ?? "."
        let descriptor = open(
            directory.isEmpty ? "/" : directory, O_RDONLY | O_DIRECTORY | O_CLOEXEC)
        guard descriptor >= 0 else { throw FileError(directory, "open", errno) }
        defer { close(descriptor) }
        guard fsync(descriptor) == 0 else { throw FileError(directory, "fsync", errno) }
    }
}

/// A failed system call on a file.
public struct FileError: Error, Hashable, CustomStringConvertible {
    public var path: String
    public var call: String
    public var code: Int32

    public init(_ path: String, _ call: String, _ code: Int32) {
        self.path = path
        self.call = call
        self.code = code
    }

    public var description: String { "\(path): \(call): \(String(cString: strerror(code)))" }
}
