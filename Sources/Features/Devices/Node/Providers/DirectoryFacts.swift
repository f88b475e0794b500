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
    /// mounted, and bricks would fill the underlying file system. It contains the device's path,
    /// unless an older version created it.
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

    /// Returns the reason that no brick can be created on the device now, if any. The kernel
    /// answers from its cache, so only ``DiskProbes`` can show that the disk works.
    static func problem(of directory: String) async -> String? {
        let found: String?? = await blocking(within: diskWait) { () -> String? in
            if let problem = markProblem(of: directory) { return problem }
            guard access("\(directory)/\(mark)", W_OK) != 0 else { return nil }
            return "the directory is not writable (\(String(cString: strerror(errno))))"
        }
        guard let found else { return "the disk is not responding" }
        return found
    }

    /// Returns a problem if the device's own disk is not mounted at its directory. Blocks.
    static func markProblem(of directory: String) -> String? {
        if access("\(directory)/\(mark)", F_OK) != 0, errno == ENOENT {
            return "the device's marker file \(mark) is missing; check that the disk is mounted"
        }
        return readOtherOwner(of: directory).map {
            "the disk of device \($0) is mounted in its place; mount the disks by UUID"
        }
    }

    /// Returns the path in the directory's marker file, if it is that of another device.
    static func otherOwner(of directory: String) async -> String? {
        let found: String?? = await blocking(within: diskWait) { () -> String? in
            readOtherOwner(of: directory)
        }
        return found ?? nil
    }

    private static func readOtherOwner(of directory: String) -> String? {
        let bytes = try? DurableFile.read("\(directory)/\(mark)", atMost: Int(PATH_MAX))
        let owner = String(decoding: bytes ?? [], as: UTF8.self)
        return owner.hasPrefix("/") && owner != directory ? owner : nil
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
