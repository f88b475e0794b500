import Glibc
import HostSystem

/// A file that a process locks for its lifetime. An fcntl(2) lock survives exec, is released on
/// exit, and identifies its holder. The holder must not open the file a second time.
public struct ProcessLock: Sendable {
    public let path: String

    public init(path: String) { self.path = path }

    /// The PID of the holder, or nil if the file is not locked. The holder must not call this.
    public var holder: Int32? {
        let descriptor = open(path, O_RDONLY | O_CLOEXEC)
        guard descriptor >= 0 else { return nil }
        defer { close(descriptor) }
        var lock = Self.lock(F_WRLCK)
        guard fcntl(descriptor, F_GETLK, &lock) == 0, lock.l_type != Int16(F_UNLCK) else {
            return nil
        }
        return lock.l_pid
    }

    /// Takes a lock that survives exec, and returns its descriptor, open for writing.
    func takeOverExec() throws -> Int32 { try take(O_RDWR, F_WRLCK) }

    /// Takes the lock until this process exits. Fails on a read-only file system, where an open
    /// file would prevent remounting.
    public func take() throws { _ = try take(O_RDWR | O_CLOEXEC, F_WRLCK) }

    private func take(_ flags: Int32, _ kind: Int32) throws -> Int32 {
        let descriptor = open(path, flags | O_CREAT, 0o600)
        guard descriptor >= 0 else { throw FileError(path, "open", errno) }
        var lock = Self.lock(kind)
        guard fcntl(descriptor, F_SETLK, &lock) == 0 else {
            let code = errno
            close(descriptor)
            throw FileError(path, "lock", code)
        }
        return descriptor
    }

    private static func lock(_ kind: Int32) -> Glibc.flock {
        var lock = Glibc.flock()
        lock.l_type = Int16(kind)
        lock.l_whence = Int16(SEEK_SET)
        return lock
    }
}
