import CoreFoundation
import GD2Error
import Glibc
import GlusterModel
import HostSystem
import VolumeData

extension LeftFiles {
    /// DHT's pointer to another brick: an empty file with this mode and attribute (GlusterFS
    /// xlators/cluster/dht/src/dht-common.h, `check_is_linkfile`).
    private static let pointerMode = mode_t(Glibc.S_ISVTX)
    private static let pointerAttribute = "trusted.glusterfs.dht.linkto"

    /// Paths are bytes, because file names need not be valid UTF-8.
    private typealias Path = [UInt8]

    /// Throws if a directory cannot be read, because it may still contain files.
    init(on brick: BrickPath, until end: ContinuousClock.Instant) throws(GD2Error) {
        self.init()
        let root = Array(brick.description.utf8)
        guard access("\(brick)/.glusterfs", F_OK) == 0 else {
            throw GD2Error(
                .unavailable, "cannot read \(brick)/.glusterfs; check that its disk is mounted")
        }
        var left = try Self.entries(of: root, isRoot: true).filter {
            !BrickPath.isGlusterMetadata(Self.text($0.path.dropFirst(root.count + 1)))
        }
        while let entry = left.popLast() {
            guard ContinuousClock.now < end else {
                isComplete = false
                return
            }
            if try Self.isDirectory(entry) {
                left += try Self.entries(of: entry.path, isRoot: false)
            } else if try Self.isFile(entry.path) {
                first = Self.text(entry.path.dropFirst(root.count))
                return
            }
        }
    }

    private static func entries(
        of dir: Path, isRoot: Bool
    ) throws(GD2Error) -> [(path: Path, type: UInt8)] {
        guard let directory = DirectoryReader(bytes: dir) else {
            // It may just have been removed.
            guard errno == ENOENT, !isRoot else { throw unreadable(dir, errno) }
            return []
        }
        let prefix: Path = dir + [UInt8(ascii: "/")]
        let found = directory.map { (path: prefix + $0.name, type: $0.type) }
        guard !directory.hasFailed() else { throw unreadable(dir, errno) }
        return found
    }

    private static func isDirectory(_ entry: (path: Path, type: UInt8)) throws(GD2Error) -> Bool {
        guard entry.type == DT_UNKNOWN else { return entry.type == DT_DIR }
        return try status(of: entry.path).map { $0.st_mode & S_IFMT == S_IFDIR } ?? false
    }

    private static func isFile(_ path: Path) throws(GD2Error) -> Bool {
        guard let status = try status(of: path) else { return false }
        guard status.st_mode & S_IFMT == S_IFREG, status.st_mode & 0o7777 == pointerMode else {
            return true
        }
        if Xattrs(bytes: path, followsLinks: false).has(pointerAttribute) { return false }
        logFailure(of: "lgetxattr", text(path[...]))
        return true
    }

    /// Nil if it has just been removed.
    private static func status(of path: Path) throws(GD2Error) -> stat? {
        var status = stat()
        if lstat(path + [0], &status) == 0 { return status }
        guard errno == ENOENT else { throw unreadable(path, errno) }
        return nil
    }

    private static func unreadable(_ path: Path, _ code: Int32) -> GD2Error {
        GD2Error(
            .unavailable, "cannot read \(text(path[...])): \(String(cString: strerror(code)))")
    }

    private static func text(_ path: ArraySlice<UInt8>) -> String {
        String(decoding: path, as: UTF8.self)
    }
}
