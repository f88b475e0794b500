import FoundationEssentials
import Glibc
import GlusterModel
import HostSystem

/// The tail of a brick's list of closed changelogs. Times are in seconds since 1970.
struct ChangelogIndex {
    /// The list grows by half a megabyte a day, so this covers about an hour.
    private static let bytesRead = 16_384

    private let entries: [(closed: Int, isEmpty: Bool)]

    /// Parses NUL-terminated paths. GlusterFS discards an empty changelog and lists its name in
    /// lower case (changelog-helpers.c, update_path).
    init(_ list: some Sequence<UInt8>) {
        entries = Array(list).split(separator: 0).compactMap { path in
            let name = String(decoding: path, as: UTF8.self).split(separator: "/").last ?? ""
            guard name.lowercased().hasPrefix("changelog.") else { return nil }
            return Int(name.dropFirst(10)).map { ($0, name.first == "c") }
        }
    }

    init(of brick: Brick) {
        self.init(
            Self.began(on: brick).map { Self.end(of: "\(Self.directory(brick))/HTIME.\($0)") } ?? []
        )
    }

    /// When changelogs were last turned on.
    static func began(on brick: Brick) -> Int? {
        let names = directoryEntries(directory(brick)) ?? []
        return names.filter { $0.hasPrefix("HTIME.") }.compactMap { Int($0.dropFirst(6)) }.max()
    }

    /// Whether no changelog has been closed yet.
    var isEmpty: Bool { entries.isEmpty }

    /// When the last changelog with changes was closed.
    func newest(before time: Int) -> Int? {
        entries.last { !$0.isEmpty && $0.closed < time }?.closed
    }

    /// Whether the list has every changelog that was closed after `time`.
    func covers(_ time: Int) -> Bool { entries.first.map { $0.closed <= time + 1 } ?? false }

    /// Returns the time up to which all changes have been replicated. gsyncd's own `synced` does
    /// not advance while nothing is written. `isIdle` means that the worker has no pending
    /// changelog, which could be older than this list.
    func complete(after synced: Int, isIdle: Bool) -> Int {
        guard isIdle else { return synced }
        let done = entries.prefix { $0.isEmpty || $0.closed - 1 <= synced }
        return max(synced, done.last?.closed ?? 0)
    }

    private static func directory(_ brick: Brick) -> String {
        "\(brick.path)/.glusterfs/changelogs/htime"
    }

    private static func end(of file: String) -> [UInt8] {
        let descriptor = logged("open", file, open(file, O_RDONLY | O_CLOEXEC))
        guard descriptor >= 0 else { return [] }
        defer { close(descriptor) }
        let start = max(0, lseek(descriptor, 0, SEEK_END) - bytesRead)
        return [UInt8](unsafeUninitializedCapacity: bytesRead) { buffer, count in
            count = pread(descriptor, buffer.baseAddress, buffer.count, start)
            if count < 0 { logFailure(of: "read", file) }
            count = max(0, count)
        }
    }
}
