import Glibc
import GlusterModel
import HostSystem

/// Finds a brick's oldest uncopied changelog. GlusterFS keeps only non-empty changelogs, as
/// `YYYY/MM/DD/CHANGELOG.SECONDS` (changelog-helpers.c, `changelog_rollover_changelog`). Unlike
/// ``ChangelogIndex``, this also works after a long idle time.
struct ChangelogBacklog {
    private struct Unreadable: Error {}

    private let root: String

    init(_ brick: BrickPath) { root = "\(brick)/.glusterfs/changelogs" }

    /// Returns when that changelog was closed, or `now` if there is none. `position` is gsyncd's
    /// `stime`: seconds and a fraction, both big-endian. If the changelogs cannot be read, all
    /// changes after the position count as uncopied.
    func start(after position: [UInt8], now: Int) -> Int {
        let synced = position.prefix(4).reduce(0) { $0 << 8 | Int($1) }
        var (time, parts) = (synced, tm())
        gmtime_r(&time, &parts)
        let day = [Int(parts.tm_year) + 1900, Int(parts.tm_mon) + 1, Int(parts.tm_mday)]
        guard let closed = try? times(in: root, from: day, since: synced) else {
            return max(synced, 1)
        }
        // A position with a fraction is the time of the last change that a crawl has copied
        // (primary.py, `Xcrawl`). The changelog with that change may never be processed.
        let isFromCrawl = position.dropFirst(4).contains { $0 != 0 }
        // After copying a changelog, gsyncd sets `stime` to the changelog's time minus one second.
        return closed.dropFirst(isFromCrawl ? 1 : 0).first { $0 - 1 > synced } ?? now
    }

    /// Returns at least the first four times, if there are that many. `date` is the earliest year,
    /// month and day to search, without the levels that `directory` already includes.
    private func times(in directory: String, from date: [Int], since: Int) throws -> [Int] {
        guard let names = directoryEntries(directory) else {
            guard errno == ENOENT else { throw Unreadable() }
            return []
        }
        guard let lowest = date.first else {
            let files = names.filter { $0.hasPrefix("CHANGELOG.") }
            return files.compactMap { Int($0.dropFirst(10)) }.filter { $0 >= since }.sorted()
        }
        var found: [Int] = []
        for name in names.sorted() where found.count < 4 {
            guard let number = Int(name), number >= lowest else { continue }
            let rest = date.dropFirst().map { number == lowest ? $0 : 0 }
            found += try times(in: "\(directory)/\(name)", from: rest, since: since)
        }
        return found
    }
}
