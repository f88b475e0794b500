import BrickFormat
import Glibc
import GlusterModel

/// The metadata of a directory on one brick of a dispersed set.
struct DirectoryMetadata: Hashable, Sendable, Codable {
    static let timesAttribute = "trusted.glusterfs.mdata"
    /// These attributes differ between healthy bricks.
    private static let ignored = [
        "trusted.ec.", "trusted.gd2", "trusted.glusterfs.quota.", "trusted.gfs.squota.",
        "security.selinux",
    ]

    /// The metadata version, in network byte order.
    var version: [UInt8]
    /// The encoded timestamps. The value starts with a fixed header and the ctime in network byte
    /// order (GlusterFS posix-metadata-disk.h), so the newest value sorts last.
    var times: [UInt8]
    var modeAndOwner: [UInt32]
    var attributes: [String: [UInt8]]

    /// Returns nil if the directory is missing or unreadable.
    static func read(_ id: String, on brick: BrickPath) -> DirectoryMetadata? {
        var (names, status) = (FileNames(brick), stat())
        guard names.isDirectory(id), let path = names.path(of: id),
            lstat("\(brick)\(path)", &status) == 0
        else { return nil }
        var all = names.attributes("", of: id)
        guard all["trusted.gfid"] != nil else { return nil }
        let times = all.removeValue(forKey: timesAttribute) ?? []
        return DirectoryMetadata(
            version: Array((all["trusted.ec.version"] ?? []).dropFirst(8)), times: times,
            modeAndOwner: [status.st_mode, status.st_uid, status.st_gid],
            attributes: all.filter { entry in !ignored.contains { entry.key.hasPrefix($0) } })
    }

    /// Returns the timestamps to write, keyed by brick index, to make `needed` bricks identical.
    /// A brick qualifies only if its mode, owner and attributes match a brick with the highest
    /// version, so outdated bricks cannot outvote a newer mode or attribute.
    static func repair(_ bricks: [Int: DirectoryMetadata], needed: Int) -> [Int: [UInt8]] {
        let all = bricks.values
        let canHeal = all.contains { one in
            all.count { $0.matches(one) && $0.times == one.times } >= needed
        }
        guard !canHeal, let highest = all.map(\.version).max(by: precedes) else { return [:] }
        for newest in all where newest.version == highest {
            let group = bricks.filter { $0.value.matches(newest) }
            guard group.count >= needed, let times = group.values.map(\.times).max(by: precedes)
            else { continue }
            return group.filter { $0.value.times != times }.mapValues { _ in times }
        }
        return [:]
    }

    private func matches(_ other: DirectoryMetadata) -> Bool {
        modeAndOwner == other.modeAndOwner && attributes == other.attributes
    }

    private static func precedes(_ one: [UInt8], _ other: [UInt8]) -> Bool {
        one.lexicographicallyPrecedes(other)
    }
}
