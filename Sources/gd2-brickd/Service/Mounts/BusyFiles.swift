import CoreFoundation
import Dispatch
import Feature
import GD2Error
import Glibc
import GlusterModel
import Synchronization
import VolumeData

/// The files that a client has kept writing since a replica stopped.
///
/// Such a client accuses the replica only when it releases its lock on the file (GlusterFS
/// afr-transaction.c, `afr_txn_nothing_failed` ignores a brick that was already down, in 10.3 and
/// 11.1). If the replica returns first, the client reads old data from it until the file has
/// healed. An `fsync` from another mount competes for that lock, so the client releases it.
struct BusyFiles: Sendable, Codable {
    static let call = MountCall<BusyFiles, Bool>("self-heal.sync-busy-files")
    static let work = MountedWork(call) { files, directory throws(GD2Error) in
        files.forAll { id in
            let path = "\(directory)/.gfid/\(id)"
            return files.sync(version: { version(of: path) }) {
                let file = open(path, O_RDONLY | O_CLOEXEC)
                guard file >= 0 else { return false }
                defer { close(file) }
                return fsync(file) == 0
            }
        }
    }

    /// The GFIDs of the files that were being written when the replica stopped.
    var ids: [String]
    /// The time at which the replica starts anyway, in ``nowMs``. The job may outlive it.
    var deadlineMs: Int

    /// The same in all processes of a node.
    static var nowMs: Int {
        var time = timespec()
        clock_gettime(CLOCK_MONOTONIC, &time)
        return time.tv_sec * 1_000 + time.tv_nsec / 1_000_000
    }

    /// Nobody reads from an arbiter or writes to a snapshot. With a thin arbiter, clients accuse at
    /// once.
    static func canAffect(_ brick: Brick, of volume: Volume) -> Bool {
        guard case .replicate = volume.topology.layout else { return false }
        return !brick.isArbiter && volume.head.snapshot == nil && volume.topology.thinArbiter == nil
    }

    /// A mount of `brick`'s set, because a dead node in another set would delay it. `offline` are
    /// the indices of further bricks that it must not wait for.
    static func mount(for brick: Brick, of volume: Volume, without offline: [Int]) -> ClientMount {
        let others = volume.topology.subvolumes.filter { !$0.contains { $0.index == brick.index } }
        let unused = Set(offline + others.joined().map(\.index)).sorted()
        var mount = Outage(volume: volume.id, bricks: unused).mount(of: volume)
        mount.logName = "heal-mount-\(volume.name)"
        mount.options += [
            "--aux-gfid-mount", "--attribute-timeout=0",
            "--xlator-option=*-md-cache.md-cache-timeout=0",
        ]
        mount.timeout = .milliseconds(HealLimits.busyFilesMs)
        return mount
    }

    /// Returns true if `body` does for every file. Each file has its own thread, because an `fsync`
    /// waits for the writer's next write.
    func forAll(_ body: @escaping @Sendable (String) -> Bool) -> Bool {
        let group = DispatchGroup()
        let isDone = Mutex(true)
        for id in ids {
            // The global queues have only one thread for each core.
            DispatchQueue(label: id).async(group: group) {
                if !body(id) { isDone.withLock { $0 = false } }
            }
        }
        group.wait()
        return isDone.withLock { $0 }
    }

    /// Calls `flush` if the file changes, and returns false if that fails or comes too late.
    ///
    /// An `fsync` accuses the replica too. A file that does not change is therefore left alone:
    /// its writer may have died, and the replica may have the only copy of the last writes.
    func sync(
        now: () -> Int = { nowMs }, pause: () -> Void = { usleep(HealLimits.busyFilesPollUs) },
        version: () -> [Int]?, flush: () -> Bool
    ) -> Bool {
        guard let first = version() else { return true }
        let end = now() + HealLimits.eagerLockMs
        var isLastRound = false
        while !isLastRound {
            pause()
            isLastRound = now() >= end
            if let current = version(), current != first { return now() < deadlineMs && flush() }
        }
        return true
    }

    /// Nil for anything but a regular file. A write to a shard changes only the size of its file,
    /// and a write does not change an mtime that is in the future (GlusterFS posix-metadata.c).
    private static func version(of path: String) -> [Int]? {
        var status = stat()
        guard lstat(path, &status) == 0, status.st_mode & S_IFMT == S_IFREG else { return nil }
        return [status.st_mtim, status.st_ctim].flatMap { [$0.tv_sec, $0.tv_nsec] }
            + [status.st_size]
    }
}
