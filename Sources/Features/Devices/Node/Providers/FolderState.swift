import EventLoops
import Feature
import Formats
import GD2Error
import Glibc
import HostSystem
import NIOCore

/// What statvfs(3) says of a folder.
struct FolderState: Hashable, Sendable {
    /// In each folder that is a device. Without it, the disk is not mounted, and bricks would fill
    /// the file system below.
    static let mark = ".gd2-device"
    /// A dead disk may hang.
    private static let diskWait = TimeAmount.seconds(3)

    var bytes: UInt64
    var free: UInt64
    /// Differs for each subvolume of btrfs (Linux fs/btrfs/super.c, `btrfs_statfs`).
    var id: UInt

    static func of(_ folder: String) async -> FolderState? {
        let state: FolderState?? = await blocking(within: diskWait) {
            var system = statvfs()
            guard logged("statvfs", folder, statvfs(folder, &system)) == 0 else { return nil }
            let unit = UInt64(system.f_frsize)
            return FolderState(
                bytes: UInt64(system.f_blocks) * unit, free: UInt64(system.f_bavail) * unit,
                id: UInt(system.f_fsid))
        }
        return state ?? nil
    }

    /// Why the device `folder` does not work. After errors of its disk, XFS answers nothing and
    /// btrfs is read-only.
    static func problem(of folder: String) async -> String? {
        let error = await blocking(within: diskWait) {
            access("\(folder)/\(mark)", W_OK) == 0 ? 0 : errno
        }
        switch error {
        case 0: return nil
        case nil: return "its disk does not answer"
        case ENOENT: return "it has no file \(mark): is its disk mounted?"
        case let error?: return "it cannot be written: \(String(cString: strerror(error)))"
        }
    }
}

/// The file system that a folder is on.
struct FolderFileSystem: Sendable {
    var type: String
    var mount: String
    /// The same for all mounts of it.
    var number: String
    var hasProjectQuota: Bool

    init(of folder: String, _ node: any NodeTools) async throws(GD2Error) {
        let text = try await node.output(
            of: "/bin/findmnt", ["-nr", "-o", "FSTYPE,TARGET,MAJ:MIN,OPTIONS", "--target", folder])
        // One line for each that is mounted there, the topmost last.
        let words = text.nonEmptyLines.last?.split(separator: " ").map(String.init) ?? []
        guard words.count == 4 else {
            throw GD2Error(
                .unavailable, "findmnt does not say what \(folder) is on: \(text.prefix(200))")
        }
        (type, mount, number) = (words[0], words[1], words[2])
        hasProjectQuota = words[3].split(separator: ",").contains("prjquota")
    }
}
