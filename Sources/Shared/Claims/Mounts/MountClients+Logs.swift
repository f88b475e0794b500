import Glibc
import HostSystem

extension MountClients {
    /// Shortens the logs that are too long, and deletes the oldest logs of dead clients.
    func limitLogs(current: [MountClient]) throws {
        guard let slash = logPrefix.lastIndex(of: "/") else { return }
        let parent = String(logPrefix[...slash])
        let inUse = Set(current.map(\.logFile))
        var dead: [(seconds: Int, path: String)] = []
        for name in try DurableFile.names(in: parent) where name.hasSuffix(".log") {
            let path = parent + name
            var status = stat()
            guard path.hasPrefix(logPrefix), lstat(path, &status) == 0 else { continue }
            if status.st_size > Limits.logBytes { try Self.shorten(path, size: status.st_size) }
            if !inUse.contains(path) { dead.append((status.st_mtim.tv_sec, path)) }
        }
        dead.sort { $0.seconds > $1.seconds }
        for log in dead.dropFirst(Limits.deadLogs) { unlink(log.path) }
    }

    /// Works in place, because the client keeps the file open with `O_APPEND` (logging.c).
    private static func shorten(_ path: String, size: Int) throws {
        let file = open(path, O_RDWR | O_APPEND | O_NOFOLLOW | O_CLOEXEC)
        guard file >= 0 else { throw FileError(path, "open", errno) }
        defer { close(file) }
        var tail = [UInt8](repeating: 0, count: Limits.logTailBytes)
        let count = pread(file, &tail, Limits.logTailBytes, size - Limits.logTailBytes)
        guard count >= 0, ftruncate(file, 0) == 0, write(file, tail, count) >= 0 else {
            throw FileError(path, "truncate", errno)
        }
    }
}
