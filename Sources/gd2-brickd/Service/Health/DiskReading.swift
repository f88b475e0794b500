import CoreFoundation
import Disks
import Glibc
import GlusterModel
import HostSystem
import Volgen
import VolumeData

/// The facts that the health check reads from one brick's disk. The initializer blocks.
struct DiskReading: Sendable {
    private static let sampledEntries = 32

    var space: BrickUsage?
    /// Set only if ``space`` is nil.
    var fileSystem: UInt64?
    var rootMode: UInt32?
    var resetDirectory: String?
    var count: HealCount?
    var sample: [String] = []
    var hasHealedSample = false

    /// `previous` is the ``sample`` of the last reading.
    init(_ brick: Brick, layout: SubvolumeLayout, isOnline: Bool, previous: [String]) {
        // The directory of an offline brick may be an empty mount point.
        if isOnline {
            readSpace(at: "\(brick.path)", limit: brick.space)
            // Without its usage, the brick is reported as not checked.
            do { resetDirectory = try DirectoryScan.resetDirectory(on: brick) } catch {
                space = nil
            }
        }
        if space == nil { fileSystem = Self.fileSystem(of: brick.path) }
        guard layout.isHealed else { return }
        let latest = HealHandlers.settledBefore(in: layout)
        count = HealHandlers.count(of: brick, settledBefore: latest, isOnline: isOnline)
        guard count?.entries ?? 0 > 0 else { return }
        var index = HealIndex(brick.path)
        index.skipsRecentChanges = true
        if latest != nil, let settled = index.count(settledBefore: latest) {
            count?.entries = settled
        }
        hasHealedSample = !previous.allSatisfy(index.contains)
        _ = index.scan(settledBefore: latest) { id in
            sample.append(id)
            return sample.count < Self.sampledEntries
        }
    }

    init(spaceOf brick: Brick) { readSpace(at: "\(brick.path)", limit: brick.space) }

    init(spaceAt path: String, limit: BrickSpace?) { readSpace(at: path, limit: limit) }

    /// If the directory is missing, returns the file system of its closest ancestor.
    private static func fileSystem(of brick: BrickPath) -> UInt64? {
        var (parts, status) = ("\(brick)".split(separator: "/"), stat())
        while stat("/" + parts.joined(separator: "/"), &status) != 0 {
            guard errno == ENOENT, parts.popLast() != nil else { return nil }
        }
        return UInt64(status.st_dev)
    }

    private mutating func readSpace(at path: String, limit: BrickSpace?) {
        var (disk, root) = (statvfs(), stat())
        guard logged("statvfs", path, statvfs(path, &disk)) == 0, stat(path, &root) == 0 else {
            return
        }
        rootMode = root.st_mode & 0o7777
        let unit = UInt64(disk.f_frsize)
        var usage = BrickUsage(
            fileSystem: UInt64(root.st_dev), capacityBytes: unit * UInt64(disk.f_blocks),
            usedBytes: unit * UInt64(disk.f_blocks - min(disk.f_bfree, disk.f_blocks)),
            freeBytes: unit * UInt64(disk.f_bavail))
        (usage.inodes, usage.freeInodes) = (UInt64(disk.f_files), UInt64(disk.f_favail))
        // statvfs(3) does not show the quota of a btrfs subvolume.
        if let limit, limit.provisioner == "btrfs",
            let used = Btrfs.limitedUsage(ofSubvolumeAt: path)
        {
            usage.freeBytes = min(usage.freeBytes, limit.grossBytes - min(used, limit.grossBytes))
            (usage.capacityBytes, usage.usedBytes) = (used + usage.freeBytes, used)
        }
        space = usage
    }
}
