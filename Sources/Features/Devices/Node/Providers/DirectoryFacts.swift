import EventLoops
import Feature
import Formats
import GD2Error
import Glibc
import HostSystem
import NIOCore

/// The result of statvfs(3) for a directory.
struct DirectoryFacts: Hashable, Sendable {
    /// The marker file in each directory that is a device. If it is missing, the disk is not
    /// mounted, and bricks would fill the underlying file system.
    static let mark = ".gd2-device"
    /// A dead disk may hang.
    private static let diskWait = TimeAmount.seconds(3)

    var bytes: UInt64
    var free: UInt64
    /// Differs for each subvolume of btrfs (Linux fs/btrfs/super.c, `btrfs_statfs`).
    var id: UInt

    static func of(_ directory: String) async -> DirectoryFacts? {
        let state: DirectoryFacts?? = await blocking(within: diskWait) {
            var system = statvfs()
            guard logged("statvfs", directory, statvfs(directory, &system)) == 0 else { return nil }
            let unit = UInt64(system.f_frsize)
            return DirectoryFacts(
                bytes: UInt64(system.f_blocks) * unit, free: UInt64(system.f_bavail) * unit,
                id: UInt(system.f_fsid))
        }
        return state ?? nil
    }

    /// Returns the reason that the device is unusable, if any. After disk errors, XFS fails every
    /// call and btrfs becomes read-only.
    static func problem(of directory: String) async -> String? {
        let error = await blocking(within: diskWait) {
            access("\(directory)/\(mark)", W_OK) == 0 ? 0 : errno
        }
        switch error {
        case 0: return nil
        case nil: return "the disk is not responding"
        case ENOENT:
            return "the device's marker file \(mark) is missing; check that the disk is mounted"
        case let error?:
            return "the directory is not writable (\(String(cString: strerror(error))))"
        }
    }
}

/// The file system that contains a directory.
struct DirectoryFileSystem: Sendable {
    var type: String
    var mount: String
    /// The device number, which is the same for all mounts of the file system.
    var number: String
    var hasProjectQuota: Bool

    init(of directory: String, _ node: any NodeTools) async throws(GD2Error) {
        let text = try await node.output(
            of: "/bin/findmnt",
            ["-nr", "-o", "FSTYPE,TARGET,MAJ:MIN,OPTIONS", "--target", directory])
        // findmnt prints one line per mount at that path, with the topmost last.
        let fields = text.nonEmptyLines.last?.split(separator: " ").map(String.init) ?? []
        guard fields.count == 4 else {
            throw GD2Error(
                .unavailable, "unexpected findmnt output for \(directory): \(text.prefix(200))")
        }
        (type, mount, number) = (fields[0], fields[1], fields[2])
        hasProjectQuota = fields[3].split(separator: ",").contains("prjquota")
    }
}
