import EventLoops
import Feature
import FeatureModel
import GD2Error
import Glibc
import GlusterModel
import NIOCore

/// Reads from a node's bricks what a worker's mount does not show.
enum BackupProbes {
    static func oldPaths(_ query: PathAges, _ node: any NodeTools) async throws(GD2Error)
        -> [String]
    {
        let bricks = try await node.knownVolume(query.volume).bricks(of: node.peer)
        let limit = Int64(time(nil)) - max(0, query.ageSeconds)
        return try await onDisk {
            query.paths.filter { path in
                bricks.contains { (changeTime(of: path, in: "\($0.path)") ?? limit) < limit }
            }
        }
    }

    static func fullBricks(_ id: VolumeID, _ node: any NodeTools) async throws(GD2Error) -> [Int] {
        let volume = try await node.knownVolume(id)
        let bricks = volume.bricks(of: node.peer)
        let reserve = volume.options["storage.reserve"] ?? "1"
        return try await onDisk {
            bricks.filter { isFull("\($0.path)", reserve: reserve) }.map(\.index)
        }
    }

    /// Returns nil if the brick has no such entry. Follows no symbolic link.
    static func changeTime(of path: String, in root: String) -> Int64? {
        let names: [[UInt8]] = Array(path.utf8).split(separator: UInt8(ascii: "/")).map {
            Array($0)
        }
        var parent = open(root, O_RDONLY | O_DIRECTORY | O_CLOEXEC)
        defer { if parent >= 0 { close(parent) } }
        for (depth, name) in names.enumerated() {
            guard parent >= 0, !name.contains(0),
                TallyWalk.isVisible(name, in: Array(names.prefix(depth)))
            else { return nil }
            let entry = TallyWalk.terminated(name)
            if depth == names.count - 1 {
                var status = stat()
                guard fstatat(parent, entry, &status, AT_SYMLINK_NOFOLLOW) == 0 else { return nil }
                return Int64(status.st_ctim.tv_sec)
            }
            let child = openat(parent, entry, O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC)
            close(parent)
            parent = child
        }
        return nil
    }

    /// As in GlusterFS's `posix_disk_space_check` (posix-helpers.c). Below 100, the reserve is a
    /// percentage.
    static func isFull(_ root: String, reserve: String) -> Bool {
        var system = statvfs()
        guard let value = ByteSize.bytes(reserve.filter { $0 != "%" }), value > 0,
            statvfs(root, &system) == 0
        else { return false }
        let (blocks, unit) = (Double(system.f_blocks), Double(system.f_frsize))
        let reserved: Double = value < 100 ? blocks * value / 100 : value / unit
        return Double(system.f_bfree) <= reserved
    }

    private static func onDisk<Value: Sendable>(_ body: @escaping @Sendable () -> Value)
        async throws(GD2Error) -> Value
    {
        let value: Value? = await blocking(within: TimeAmount(BackupLimits.tallyDiskWait), body)
        guard let value else { throw GD2Error(.timedOut, "the disk is not responding") }
        return value
    }
}
