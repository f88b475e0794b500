import GD2Error
import Glibc

/// A temporary copy of a snapshot file for gd2-store, which cannot read the user's files.
/// `SnapshotDirectory` in gd2-store parses its name.
struct SnapshotCopy {
    let path: String

    /// Returns nil if `file` does not exist. The copy gets the owner of `directory`.
    init?(of file: String, in directory: String) throws(GD2Error) {
        let source = open(file, O_RDONLY | O_CLOEXEC | O_NONBLOCK)
        if source < 0, errno == ENOENT { return nil }
        guard source >= 0 else { throw Self.failure("read \(file)") }
        defer { close(source) }
        var status = stat()
        guard fstat(source, &status) == 0, status.st_mode & S_IFMT == S_IFREG else {
            throw GD2Error(.invalid, "cannot read \(file): it is not a regular file")
        }
        let name = file.split(separator: "/").last ?? ""
        path = "\(directory)/import-\(getpid())-\(name.suffix(50))"
        remove()
        let target = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0o600)
        defer { if target >= 0 { close(target) } }
        guard target >= 0, stat(directory, &status) == 0,
            fchown(target, status.st_uid, status.st_gid) == 0, Self.copy(source, to: target)
        else {
            let error = Self.failure("copy \(file) to \(directory)")
            remove()
            throw error
        }
    }

    func remove() { unlink(path) }

    /// Returns false, with `errno` set, after a failure.
    private static func copy(_ source: Int32, to target: Int32) -> Bool {
        var buffer = [UInt8](repeating: 0, count: 1 << 20)
        var offset = 0
        while true {
            let count = pread(source, &buffer, buffer.count, offset)
            guard count > 0 else { return count == 0 }
            let written = write(target, buffer, count)
            guard written > 0 else { return false }
            offset += written
        }
    }

    private static func failure(_ action: String) -> GD2Error {
        let code = errno
        let advice = code == EACCES ? "; run the command as root" : ""
        return GD2Error(.invalid, "cannot \(action): \(String(cString: strerror(code)))\(advice)")
    }
}
