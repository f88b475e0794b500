import Glibc

/// What the kernel says of a file (stat(2)), without its C type: where Foundation is linked, that
/// one belongs to another module.
public struct FileStatus: Hashable, Sendable {
    public let device: UInt64
    public let inode: UInt64
    public let isFolder: Bool
    public let isLink: Bool

    /// Nil, with `errno` set, when there is none.
    public init?(_ path: String, followsLinks: Bool = true) {
        var status = stat()
        guard (followsLinks ? stat(path, &status) : lstat(path, &status)) == 0 else { return nil }
        device = UInt64(status.st_dev)
        inode = UInt64(status.st_ino)
        isFolder = status.st_mode & S_IFMT == S_IFDIR
        isLink = status.st_mode & S_IFMT == S_IFLNK
    }
}
