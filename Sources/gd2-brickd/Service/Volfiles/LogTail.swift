import Glibc

/// The lines that are appended to a log file. All calls block on disk I/O.
struct LogTail: Sendable {
    private let path: String
    private let offset: off_t

    /// Starts at the current end. Nil if the file is missing.
    init?(_ path: String) {
        let file = open(path, O_RDONLY | O_CLOEXEC)
        guard file >= 0 else { return nil }
        defer { close(file) }
        (self.path, offset) = (path, lseek(file, 0, SEEK_END))
    }

    /// Returns nil if the file is unreadable.
    func read() -> String? {
        let file = open(path, O_RDONLY | O_CLOEXEC)
        guard file >= 0 else { return nil }
        defer { close(file) }
        let size = min(max(0, Int(lseek(file, 0, SEEK_END) - offset)), Limits.logTailBytes)
        var bytes = [UInt8](repeating: 0, count: size)
        let count = pread(file, &bytes, size, offset)
        return count < 0 ? nil : String(decoding: bytes.prefix(count), as: UTF8.self)
    }
}
