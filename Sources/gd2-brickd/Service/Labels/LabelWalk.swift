import CoreFoundation
import FeatureModel
import Formats
import GD2Error
import Glibc
import GlusterModel
import HostSystem
import Processes

/// The mount points of this node (proc_pid_mounts(5)).
struct MountPoints: Sendable {
    private static let diskTypes: Set<Substring> = [
        "bcachefs", "btrfs", "ext3", "ext4", "f2fs", "fuse.zfs", "xfs", "zfs",
    ]
    private static let systemDirectories = [
        "/boot", "/dev", "/etc", "/proc", "/sys", "/tmp", "/usr", "/var/cache", "/var/log",
        "/var/tmp",
    ]

    private(set) var all: Set<String> = []
    /// The local file systems that may have bricks.
    private(set) var disks: Set<String> = ["/"]

    init(table: String) {
        for line in table.nonEmptyLines {
            let fields = line.split(separator: " ")
            guard fields.count > 2 else { continue }
            let path = String(fields[1])
            all.insert(path)
            if path.hasPrefix("/tmp/") || path.hasPrefix("/var/tmp/") { continue }
            // A later mount hides an earlier one.
            if Self.diskTypes.contains(fields[2]), !Self.systemDirectories.contains(path) {
                disks.insert(path)
            } else if path != "/" {
                disks.remove(path)
            }
        }
    }

    static func current() throws(GD2Error) -> MountPoints {
        guard let bytes = ProcFile.contents(of: "/proc/self/mounts") else {
            throw GD2Error(.unavailable, "cannot read /proc/self/mounts")
        }
        return MountPoints(table: String(decoding: bytes, as: UTF8.self))
    }

    /// A walk stays on its file system, because a network mount may hang.
    func endsWalk(at path: String) -> Bool {
        all.contains(path) || Self.systemDirectories.contains(path)
    }
}

/// Searches one directory tree for labels, level by level. It does not enter bricks, so users'
/// files are never read as labels.
struct LabelWalk: Sendable {
    private(set) var labels: [BrickPath: BrickLabel] = [:]
    /// The mount points of the image files on loop devices.
    private(set) var images: [String] = []
    private(set) var problems: [String] = []

    init(_ root: String, _ mounts: MountPoints, limit: (depth: Int, entries: Int)) {
        var (level, remaining) = ([root], limit.entries)
        for depth in 0...limit.depth {
            var next: [String] = []
            for directory in level {
                guard !visitBrick(directory), depth < limit.depth, remaining > 0 else { continue }
                next += children(of: directory, &remaining).filter { !mounts.endsWalk(at: $0) }
            }
            level = next
        }
        if remaining <= 0 {
            problems.append("\(root) was only partly searched; pass --directory for bricks in it")
        }
        // A brick's own path may lead through a symbolic link.
        for path in labels.values.map(\.brick.path) where labels[path] == nil {
            _ = visitBrick("\(path)")
        }
    }

    /// Returns whether the directory is or was a brick.
    private mutating func visitBrick(_ text: String) -> Bool {
        guard FileStatus(text + "/.glusterfs") != nil, let path = try? BrickPath(validating: text)
        else { return false }
        do { labels[path] = try BrickDirectory(path: path).label() } catch {
            problems.append((error as? GD2Error)?.message ?? "\(error)")
        }
        return true
    }

    private mutating func children(of directory: String, _ remaining: inout Int) -> [String] {
        guard let entries = DirectoryReader(directory) else {
            if errno != ENOENT, errno != ENOTDIR { problems.append("\(directory) cannot be read") }
            return []
        }
        let prefix = directory == "/" ? "/" : directory + "/"
        var found: [String] = []
        while remaining > 0, let entry = entries.next() {
            remaining -= 1
            let name = entry.text
            // These are snapshots, and directories of unfinished changes.
            if name.hasPrefix(".") || name.contains(".gd2-") { continue }
            if entry.type == DT_DIR || entry.type == DT_UNKNOWN {
                found.append(prefix + name)
            } else if name.hasPrefix("brick-"), name.hasSuffix(".img"),
                Self.isRootFile(prefix + name), Self.isRootFile(prefix + ".gd2-device")
            {
                images.append(prefix + String(name.dropLast(".img".count)))
            }
        }
        if entries.hasFailed() { problems.append("\(directory) cannot be read") }
        return found
    }

    /// gd2 must not mount an image that another user has supplied.
    private static func isRootFile(_ path: String) -> Bool {
        var status = stat()
        return lstat(path, &status) == 0 && status.st_mode & S_IFMT == S_IFREG && status.st_uid == 0
    }
}
