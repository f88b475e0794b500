import Glibc

/// The result of stat(2). It hides the C type, which belongs to a different module when Foundation
/// is linked.
public struct FileStatus: Hashable, Sendable {
    public let device: UInt64
    public let inode: UInt64
    public let isDirectory: Bool
    public let isLink: Bool

    /// Returns nil, with `errno` set, if the call fails.
    public init?(_ path: String, followsLinks: Bool = true) {
        var status = stat()
        guard (followsLinks ? stat(path, &status) : lstat(path, &status)) == 0 else { return nil }
        device = UInt64(status.st_dev)
        inode = UInt64(status.st_ino)
        isDirectory = status.st_mode & S_IFMT == S_IFDIR
        isLink = status.st_mode & S_IFMT == S_IFLNK
    }
}
