import CoreFoundation
import EventLoops
import GD2Error
import Glibc
import HostSystem
import NIOCore
import Synchronization

/// The changelog that was open when a brick stopped. It has the brick's last changes.
///
/// A starting brick renames it, but takes a stale `errno` for a failure and leaves it out of the
/// index (changelog-helpers.c, `changelog_rollover_changelog`, in 10.3 and 11.1).
/// Geo-replication reads only the indexed changelogs, so it would never copy those changes.
struct OpenChangelog {
    /// The changelogs that a thread is closing.
    private static let closing = Mutex<Set<String>>([])
    private static let currentIndex = "trusted.glusterfs.current_htime"
    /// `NEWEST-TIME:COUNT`.
    private static let indexSummary = "trusted.glusterfs.htime"

    private let root: String
    private var path: String { "\(root)/CHANGELOG" }

    init(brick: String) { root = "\(brick)/.glusterfs/changelogs" }

    var exists: Bool { FileStatus(path) != nil }

    /// Like ``close()``, but on another thread, because a disk can hang. The brick must not start
    /// if this throws, because that thread could later delete its new changelog.
    func closeInBackground() async throws(GD2Error) -> Bool {
        var isIntact: Bool?
        if Self.closing.withLock({ $0.insert(path).inserted }) {
            isIntact = await blocking(within: .seconds(Limits.changelogSeconds)) { () -> Bool in
                defer { Self.closing.withLock { _ = $0.remove(path) } }
                return attempt("close", path) { try close() } ?? false
            }
        }
        guard let isIntact else {
            throw GD2Error(
                .timedOut,
                "cannot close \(path) within \(Limits.changelogSeconds) s; check the brick's disk")
        }
        return isIntact
    }

    /// Closes the changelog as the brick would have done. The brick must not be running. After a
    /// failure or a crash, the changelog is still in its place. Returns false if it was damaged.
    func close() throws(FileError) -> Bool {
        var status = stat()
        guard logged("stat", path, stat(path, &status)) == 0,
            let bytes = try DurableFile.read(path, atMost: Limits.changelogBytes)
        else { return true }
        var isIntact = true
        if bytes.count > ChangelogRecords.header.count {
            guard let length = ChangelogRecords.intactLength(of: bytes) else { return false }
            isIntact = length == bytes.count
            if length > ChangelogRecords.header.count {
                guard try addToIndex(length: length, modified: status.st_mtim.tv_sec) else {
                    return isIntact
                }
            }
        }
        guard unlink(path) == 0 else { throw FileError(path, "unlink", errno) }
        return isIntact
    }

    /// Returns false if the brick has no index of its own, as in a snapshot.
    private func addToIndex(length: Int, modified: Int) throws(FileError) -> Bool {
        guard let name = Self.text(Self.currentIndex, of: "\(root)/htime") else { return false }
        let index = "\(root)/htime/\(name)"
        let fields: [Substring] =
            Self.text(Self.indexSummary, of: index)?.split(separator: ":") ?? []
        guard fields.count == 2, let newest = Int(fields[0]), let count = Int(fields[1]) else {
            return false
        }
        // With the current time, these changes would be replayed after newer ones that another
        // brick of the set has already sent.
        let time = max(modified, newest + 1)
        let directories = Self.directories(for: time, in: root)
        let closed = "\(directories[2])/CHANGELOG.\(time)"
        let record: [UInt8] = Array(closed.utf8) + [0]
        guard accepts(record, index) else { return false }
        guard truncate(path, length) == 0 else { throw FileError(path, "truncate", errno) }
        for directory in directories { logged("mkdir", directory, mkdir(directory, 0o600)) }
        guard link(path, closed) == 0 || errno == EEXIST else {
            throw FileError(closed, "link", errno)
        }
        try DurableFile.append(index, record)
        Xattrs(index).logging().set(Self.indexSummary, to: Array("\(time):\(count + 1)".utf8))
        return true
    }

    /// Readers search the index by position, so all its records must have the same length
    /// (gf-history-changelog.c, `gf_history_b_search`).
    private func accepts(_ record: [UInt8], _ index: String) -> Bool {
        let descriptor = logged("open", index, open(index, O_RDONLY | O_CLOEXEC))
        guard descriptor >= 0 else { return false }
        defer { Glibc.close(descriptor) }
        var first = [UInt8](repeating: 0, count: record.count)
        let count = read(descriptor, &first, record.count)
        let size = Int(lseek(descriptor, 0, SEEK_END))
        return size == 0
            || count == record.count && first.starts(with: "\(root)/".utf8) && first.last == 0
                && size.isMultiple(of: record.count)
    }

    /// Returns `YYYY`, `YYYY/MM` and `YYYY/MM/DD` below `root`, in UTC.
    private static func directories(for time: Int, in root: String) -> [String] {
        var (seconds, date) = (time, tm())
        gmtime_r(&seconds, &date)
        func padded(_ number: Int32) -> String { number < 10 ? "0\(number)" : "\(number)" }
        let year = "\(root)/\(date.tm_year + 1900)"
        let month = "\(year)/\(padded(date.tm_mon + 1))"
        return [year, month, "\(month)/\(padded(date.tm_mday))"]
    }

    private static func text(_ attribute: String, of path: String) -> String? {
        Xattrs(path).read(attribute, atMost: 64).map {
            String(decoding: $0.prefix { $0 != 0 }, as: UTF8.self)
        }
    }
}
