import EventLoops
import Feature
import FeatureModel
import GD2Error
import Glibc
import GlusterModel
import HostSystem
import NIOCore

/// Continues a ``BrickTally``. It reports the read errors that a brick process takes for the end
/// of a directory (GlusterFS posix-inode-fd-ops.c, `posix_fill_readdir`).
struct TallyWalk {
    /// Prefixes of the names in a brick's root that a mount or a backup omits.
    private static let hidden = [".glusterfs", ".shard", ".trashcan", ".meta", ".gd2-"].map {
        Array($0.utf8)
    }

    private var tally: BrickTally
    private let changedSince: Int64
    private let deadline: ContinuousClock.Instant
    /// True below a directory that is newer than the backup and may have moved in its last pass.
    private var isInNewDirectory = false

    private var passSince: Int64 { changedSince &+ (tally.names?.passDelaySeconds ?? 0) }

    static func handle(_ tally: BrickTally, _ node: any NodeTools) async throws(GD2Error)
        -> BrickTally
    {
        let bricks = try await node.knownVolume(tally.volume).bricks(of: node.peer)
        guard let brick = bricks.first(where: { $0.index == tally.brick }) else {
            throw GD2Error(.notFound, "the brick is no longer on this node")
        }
        let since = Int64(time(nil)) - max(0, tally.ageSeconds)
        let next = await blocking(within: TimeAmount(BackupLimits.tallyDiskWait)) {
            advance(tally, in: "\(brick.path)", changedSince: since, for: BackupLimits.tallyTime)
        }
        guard let next else { throw GD2Error(.timedOut, "the disk is not responding") }
        return next
    }

    /// Blocks for about `limit`, and reads at least one entry.
    static func advance(
        _ tally: BrickTally, in root: String, changedSince: Int64, for limit: Duration
    ) -> BrickTally {
        var walk = TallyWalk(
            tally: tally, changedSince: changedSince, deadline: ContinuousClock.now + limit)
        let descriptor = open(root, O_RDONLY | O_DIRECTORY | O_CLOEXEC)
        let cursor = walk.visit(descriptor, path: [], from: tally.cursor[...])
        walk.tally.cursor = cursor
        return walk.tally
    }

    /// Closes `descriptor`. Returns where to continue, or nothing if the directory is finished.
    private mutating func visit(
        _ descriptor: Int32, path: [[UInt8]], from cursor: ArraySlice<BrickTally.Position>
    ) -> [BrickTally.Position] {
        var status = stat()
        guard descriptor >= 0, fstat(descriptor, &status) == 0, let stream = fdopendir(descriptor)
        else {
            note(errno, at: path)
            if descriptor >= 0 { close(descriptor) }
            return []
        }
        defer { closedir(stream) }
        if Int64(status.st_ctim.tv_sec) >= changedSince { tally.isBusy = true }
        let wasInNewDirectory = isInNewDirectory
        defer { isInNewDirectory = wasInNewDirectory }
        if Int64(status.st_ctim.tv_sec) >= passSince,
            !isOld(Array(".".utf8), status, in: descriptor)
        {
            isInNewDirectory = true
        }
        if let own = cursor.first { seekdir(stream, own.offset) }
        var below: [BrickTally.Position] = []
        if let child = cursor.dropFirst().first {
            below = descend(child.name, in: descriptor, path, from: cursor.dropFirst())
        }
        while below.isEmpty {
            errno = 0
            guard let entry = readdir(stream) else {
                if errno != 0 { note(errno, at: path) }
                return []
            }
            // The entry may be shorter than its C type, so read only up to the NUL.
            let name = withUnsafeBytes(of: &entry.pointee.d_name) { Array($0.prefix { $0 != 0 }) }
            if Self.isVisible(name, in: path), count(name, in: descriptor, path) {
                below = descend(name, in: descriptor, path, from: [])
            }
            if ContinuousClock.now >= deadline { break }
        }
        return [BrickTally.Position(name: path.last ?? [], offset: telldir(stream))] + below
    }

    private mutating func descend(
        _ name: [UInt8], in parent: Int32, _ path: [[UInt8]],
        from cursor: ArraySlice<BrickTally.Position>
    ) -> [BrickTally.Position] {
        // The name may come from the caller's cursor.
        guard path.count < BackupLimits.tallyDepth, Self.isVisible(name, in: path),
            !name.contains(0), !name.contains(UInt8(ascii: "/"))
        else { return [] }
        let (inner, flags) = (path + [name], O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC)
        return visit(openat(parent, Self.terminated(name), flags), path: inner, from: cursor)
    }

    /// Returns true for a directory.
    private mutating func count(_ name: [UInt8], in parent: Int32, _ path: [[UInt8]]) -> Bool {
        var status = stat()
        guard fstatat(parent, Self.terminated(name), &status, AT_SYMLINK_NOFOLLOW) == 0 else {
            note(errno, at: path + [name])
            return false
        }
        let type = status.st_mode & S_IFMT
        // DHT's link files have only the sticky bit (GlusterFS, `DHT_LINKFILE_MODE`).
        let isLinkFile = status.st_mode & 0o7777 == 0o1000
        // restic skips sockets.
        if tally.names != nil, !isLinkFile, type != S_IFSOCK, mayHaveMoved(status, to: parent),
            isOld(name, status, in: parent)
        {
            tally.names?.add(movedTo: path + [name])
        }
        if type == S_IFREG, !isLinkFile, Int64(status.st_ctim.tv_sec) < changedSince {
            tally.files &+= 1
            if let limit = tally.names?.beforeSeconds, Int64(status.st_ctim.tv_sec) < limit,
                Self.clientCtime(of: name, in: parent) < limit
            {
                tally.names?.add(name)
            }
        } else if type == S_IFLNK, tally.rawLink == nil {
            var target = [CChar](repeating: 0, count: Int(PATH_MAX))
            let length = readlinkat(parent, Self.terminated(name), &target, Int(PATH_MAX))
            let bytes = target.prefix(max(0, length)).map { UInt8(truncatingIfNeeded: $0) }
            if String(validating: bytes, as: UTF8.self) == nil {
                tally.rawLink = Self.text(path + [name])
            }
        }
        return type == S_IFDIR
    }

    /// rename(2) sets the ctime of the file and of its new directory.
    private func mayHaveMoved(_ status: stat, to parent: Int32) -> Bool {
        let changed = Int64(status.st_ctim.tv_sec)
        if isInNewDirectory { return changed >= changedSince }
        guard changed >= passSince else { return false }
        var directory = stat()
        return fstat(parent, &directory) != 0 || Int64(directory.st_ctim.tv_sec) >= passSince
    }

    /// Whether the file existed when the backup started.
    private func isOld(_ name: [UInt8], _ status: stat, in parent: Int32) -> Bool {
        let birth: Int64? = BirthTime.seconds(of: Self.terminated(name), in: parent)
        let seconds: Int64 = birth ?? Int64(status.st_mtim.tv_sec)
        return seconds &- BackupLimits.tallyMarginSeconds <= changedSince
    }

    /// With `features.ctime`, a mount shows this time from a client's clock (GlusterFS
    /// posix-metadata-disk.h). Returns 0 if the file has none.
    private static func clientCtime(of name: [UInt8], in parent: Int32) -> Int64 {
        let path = Array("/proc/self/fd/\(parent)/".utf8) + name
        let file = Xattrs(bytes: path, followsLinks: false)
        let times: [UInt8] = file.read("trusted.glusterfs.mdata", atMost: 128) ?? []
        var seconds: Int64 = 0
        for byte in times.dropFirst(9).prefix(8) { seconds = (seconds << 8) | Int64(byte) }
        return seconds
    }

    /// Clients delete and replace entries meanwhile, which is not a problem.
    private mutating func note(_ code: Int32, at path: [[UInt8]]) {
        guard tally.problem == nil, path.isEmpty || ![ENOENT, ENOTDIR, ELOOP].contains(code)
        else { return }
        tally.problem = "\(Self.text(path)): \(String(cString: strerror(code)))"
    }

    static func isVisible(_ name: [UInt8], in path: [[UInt8]]) -> Bool {
        if name.count <= 2, name.allSatisfy({ $0 == UInt8(ascii: ".") }) { return false }
        return !path.isEmpty || !hidden.contains { name.starts(with: $0) }
    }

    static func terminated(_ name: [UInt8]) -> [CChar] {
        name.map { CChar(truncatingIfNeeded: $0) } + [0]
    }

    private static func text(_ path: [[UInt8]]) -> String {
        let names = path.map { String(decoding: $0, as: UTF8.self) }
        return "/\(names.joined(separator: "/").prefix(120))"
    }
}
