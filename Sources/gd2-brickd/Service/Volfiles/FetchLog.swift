import Glibc
import TextLines

/// What a GlusterFS process has logged about fetching its volfiles (glusterfsd-mgmt.c,
/// `mgmt_cbk_spec` and `mgmt_getspec_cbk`).
struct FetchLog: Hashable, Sendable {
    /// The number of fetch notifications received. Always 0 at a log level above INFO.
    var notices = 0
    /// How many fetched volfiles matched the one that the process is using.
    var confirmations = 0
    /// The first error logged while applying a volfile.
    var error: String?
    /// True if the process failed to build a second graph, which no retry can fix.
    var hasFailedGraph = false

    private static let errorSources = [
        "[graph.", "[options.c:", "[xlator.c:", "reconfigure]", ":glusterfs_process_volfp]",
        ":mgmt_getspec_cbk]",
    ]

    init(_ text: String) {
        for line in text.nonEmptyLines {
            // Only the header identifies a message: the rest may contain a user's file name.
            guard let end = line.firstRange(of: /\] \d+-/) else { continue }
            let (header, message) = (line[..<end.upperBound], line[end.upperBound...])
            if header.contains(":mgmt_cbk_spec]") {
                notices += 1
            } else if header.contains(":mgmt_getspec_cbk]"), message.contains("No change in") {
                confirmations += 1
            } else if header.contains("] E ["), Self.errorSources.contains(where: header.contains),
                // gd2-pmap withholds the volfile of a brick that is leaving a shared process.
                !message.contains("failed to get the 'volume file'")
            {
                error = error ?? String(message.prefix(Limits.loggedErrorCharacters))
                if header.contains(":glusterfs_graph_activate]") { hasFailedGraph = true }
            }
        }
    }
}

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
