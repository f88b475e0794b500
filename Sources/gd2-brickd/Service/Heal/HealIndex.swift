import CoreFoundation
import Glibc
import GlusterModel
import HostSystem
import RESTAPI
import VolumeData

/// A brick's index of the files and directories that other bricks of its set need to heal. Each
/// entry is a link in `.glusterfs/indices/xattrop`, named by GFID (GlusterFS
/// xlators/features/index/src/index.c).
struct HealIndex {
    private let brick: BrickPath
    private let now: Int
    private let root: String
    private let index: String
    /// With `settledBefore`, also excludes files whose attributes changed in the last few seconds.
    /// `cp -p` and rebalances set an old modification time before the write has been committed.
    var skipsRecentChanges = false

    /// The length of a GFID as text. The base file that the links point to has a longer name.
    private static let idLength = 36

    /// `directory` is below `.glusterfs`. Other lists of IDs there have the same format.
    init(_ brick: BrickPath, directory: String = "indices/xattrop", now: Int = time(nil)) {
        self.now = now
        self.brick = brick
        root = "\(brick)/.glusterfs"
        index = "\(root)/\(directory)"
    }

    /// The index also lists dispersed files while they are being written. `settledBefore` excludes
    /// files written since that time. Returns nil if the index cannot be read.
    func count(settledBefore latest: Int? = nil) -> Int? {
        var count = 0
        // An index may have millions of entries.
        let isRead = scanPending(settledBefore: latest) { _ in
            count += 1
            return count < BrickHealInfo.countedMax
        }
        return isRead ? count : nil
    }

    /// Returns the lowest `limit` GFIDs above `after`, sorted, so that all bricks of a set list the
    /// same range of files. Returns nil if the index cannot be read.
    func ids(
        after: String, atMost limit: Int, settledBefore latest: Int? = nil
    ) -> [String]? {
        var ids: [String] = []
        let isRead = scanPending(settledBefore: latest) { id in
            guard id > after else { return true }
            ids.append(id)
            if ids.count >= 2 * limit { ids = Array(ids.sorted().prefix(limit)) }
            return true
        }
        return isRead ? Array(ids.sorted().prefix(limit)) : nil
    }

    /// Like ``scan(settledBefore:_:)``, but also includes replicated files with an interrupted
    /// write. These files are listed in `indices/dirty` (GlusterFS heal/src/glfs-heal.c,
    /// `glfsh_print_pending_heals`), along with every file that is currently being written.
    private func scanPending(settledBefore latest: Int?, _ body: (String) -> Bool) -> Bool {
        var wantsMore = true
        let isRead = scan(settledBefore: latest) { id in
            wantsMore = body(id)
            return wantsMore
        }
        guard isRead, wantsMore else { return isRead }
        guard let held = heldWrites() else { return false }
        guard held.allSatisfy(body) else { return true }
        let dirty = HealIndex(brick, directory: InterruptedWrites.listed)
        guard access(dirty.index, F_OK) == 0 else { return errno == ENOENT }
        let settled = now - HealLimits.settlingSeconds
        return dirty.scan { id in
            var status = stat()
            guard access("\(index)/\(id)", F_OK) != 0, !held.contains(id),
                stat(handle(id), &status) == 0 ? status.st_ctim.tv_sec < settled : errno != ENOENT,
                isDirty(id)
            else { return true }
            return body(id)
        }
    }

    /// The ``InterruptedWrites`` that have not healed yet.
    func heldWrites() -> Set<String>? {
        var ids: Set<String> = []
        let held = HealIndex(brick, directory: InterruptedWrites.held)
        guard access(held.index, F_OK) == 0 else { return errno == ENOENT ? ids : nil }
        let isRead = held.scan { id in
            if isDirty(id), access("\(index)/\(id)", F_OK) != 0 { ids.insert(id) }
            return true
        }
        return isRead || access(held.index, F_OK) != 0 && errno == ENOENT ? ids : nil
    }

    /// A brick never removes an entry that was added behind its back after the file had healed
    /// (index.c, `_index_action`), so the entry alone proves nothing. A file that cannot be
    /// examined counts as dirty.
    func isDirty(_ id: String) -> Bool {
        var status = stat()
        guard lstat(handle(id), &status) == 0 else { return errno != ENOENT }
        let counters = Xattrs(handle(id), followsLinks: Self.isDirectoryHandle(status))
            .read("trusted.afr.dirty", atMost: 12)
        return counters?.contains { $0 != 0 } ?? (errno != ENODATA && errno != ENOENT)
    }

    /// Only clients send the time for this attribute, so a heal's writes leave it alone (GlusterFS
    /// posix-metadata.c, `posix_set_ctime`). False without `features.ctime`, or if the client's
    /// clock is wrong.
    func isWrittenByClient(_ id: String, at now: Int, followsLinks: Bool = true) -> Bool {
        let xattrs = Xattrs(handle(id), followsLinks: followsLinks)
        let times = xattrs.read(DirectoryMetadata.timesAttribute, atMost: 128) ?? []
        // The change time follows a version byte and 8 bytes of flags.
        let changed = times.dropFirst(9).prefix(8).reduce(0) { $0 << 8 | Int($1) }
        let margin = HealLimits.changingSeconds
        return (now - margin...now + margin).contains(changed)
    }

    /// An entry that cannot be examined counts as listed.
    func contains(_ id: String) -> Bool { access("\(index)/\(id)", F_OK) == 0 || errno != ENOENT }

    /// Nil if the file cannot be examined.
    func modifiedNs(of id: String) -> Int64? {
        var status = stat()
        guard stat(handle(id), &status) == 0 else { return nil }
        let time = status.st_mtim
        return Int64(exactly: (Double(time.tv_sec) * 1e9 + Double(time.tv_nsec)).rounded())
    }

    func handle(_ id: String) -> String {
        "\(root)/\(id.prefix(2))/\(id.dropFirst(2).prefix(2))/\(id)"
    }

    /// Calls `body` until it returns false. Returns false if the index cannot be read. That
    /// includes a missing index: the brick's disk may not be mounted.
    func scan(settledBefore latest: Int? = nil, _ body: (String) -> Bool) -> Bool {
        guard let directory = logged("opendir", index, DirectoryReader(index)) else { return false }
        for entry in directory {
            let name = entry.text
            guard name.utf8.count == Self.idLength else { continue }
            if let latest, !isSettled(name, before: latest) { continue }
            guard body(name) else { return true }
        }
        guard directory.hasFailed() else { return true }
        logFailure(of: "readdir", index)
        return false
    }

    /// A directory's handle is a symbolic link. A symbolic link in the volume has a second name.
    private static func isDirectoryHandle(_ status: stat) -> Bool {
        status.st_mode & S_IFMT == S_IFLNK && status.st_nlink == 1
    }

    /// An entry that cannot be examined counts as settled, so that a failing disk does not look
    /// healed.
    private func isSettled(_ id: String, before latest: Int) -> Bool {
        var status = stat()
        let path = handle(id)
        guard logged("lstat", path, lstat(path, &status)) == 0 else { return errno != ENOENT }
        let isDirectory = Self.isDirectoryHandle(status)
        if isDirectory, logged("stat", path, stat(path, &status), expecting: [ELOOP]) != 0 {
            return true
        }
        let age = time(nil) - status.st_ctim.tv_sec
        let isChanging = (0..<HealLimits.changingSeconds).contains(age)
        if skipsRecentChanges, isChanging { return false }
        // Users can set the modification time to the future, but not the change time.
        guard min(status.st_mtim.tv_sec, status.st_ctim.tv_sec) < latest else { return false }
        // A change to the metadata of an old file is listed until the client releases its lock.
        return !(isChanging && isWrittenByClient(id, at: time(nil), followsLinks: isDirectory))
    }
}
