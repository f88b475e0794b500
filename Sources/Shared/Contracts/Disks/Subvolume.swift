import CLinux
import Glibc
import HostSystem

/// A btrfs subvolume: a directory that can be snapshotted instantly and without using space
/// (btrfs-subvolume(8)). Its methods return 0, or -1 with errno set.
public struct Subvolume: Sendable {
    public let path: String
    private let parent: String
    private let name: String

    /// `path` must be absolute and must not be the root.
    public init(_ path: String) {
        self.path = path
        let slash = path.lastIndex(of: "/") ?? path.startIndex
        parent = slash == path.startIndex ? "/" : String(path[..<slash])
        name = String(path[slash...].dropFirst())
    }

    /// BTRFS_SUPER_MAGIC (linux/magic.h).
    private static let magic = 0x9123_683E
    /// BTRFS_FIRST_FREE_OBJECTID (linux/btrfs_tree.h): the inode of each subvolume's root.
    static let rootInode: ino_t = 256

    /// Whether `path` is on btrfs.
    public static func isPossible(at path: String) -> Bool {
        var system = statfs()
        return logged("statfs", path, statfs(path, &system)) == 0 && Int(system.f_type) == magic
    }

    /// Whether `path` is a subvolume.
    public var isThere: Bool {
        var status = stat()
        return logged("lstat", path, lstat(path, &status)) == 0 && status.st_ino == Self.rootInode
            && status.st_mode & S_IFMT == S_IFDIR && Self.isPossible(at: path)
    }

    /// Whether the subvolume is nested in its parent file system rather than mounted separately.
    public var isInPlace: Bool { isThere && logged("statx", path, gd2_is_mounted(path)) == 0 }

    public func make() -> Int32 { inParent { gd2_btrfs_make($0, name) } }

    /// Creates a snapshot atomically. Fails with EXDEV if `copy` is on another file system.
    public func copy(to copy: Subvolume) -> Int32 {
        let source = open(path, O_RDONLY | O_DIRECTORY | O_CLOEXEC)
        guard source >= 0 else { return -1 }
        let result = copy.inParent { gd2_btrfs_copy(source, $0, copy.name) }
        let why = errno
        close(source)
        errno = why
        return result
    }

    /// Deletes the subvolume and its files, if it exists. Fails with ENOTEMPTY if it contains
    /// another subvolume.
    public func remove() -> Int32 {
        if access(path, F_OK) != 0, errno == ENOENT { return 0 }
        let result = inParent { gd2_btrfs_remove($0, name) }
        // Another process may have deleted the subvolume meanwhile.
        return result != 0 && errno == ENOENT ? 0 : result
    }

    private func inParent(_ call: (Int32) -> Int32) -> Int32 {
        let directory = open(parent, O_RDONLY | O_DIRECTORY | O_CLOEXEC)
        guard directory >= 0 else { return -1 }
        let result = call(directory)
        let why = errno
        close(directory)
        errno = why
        return result
    }
}
