import CLinux
import Disks
import Glibc
import HostSystem

/// The LVM thin volume (lvmthin(7)) or ZFS dataset that holds a brick.
struct BrickDisk: Hashable, Sendable, Codable {
    /// The volume group or ZFS pool.
    var group: String
    var volume: String
    var mount: Mount
    /// The name of the snapshot's copy, if glusterd made it.
    var copy: String?

    var name: String { "\(group)/\(volume)" }
    var isZFS: Bool { ZFSDataset.isZFS(mountType: mount.type) }

    struct Mount: Hashable, Sendable, Codable {
        var folder: String
        var type: String
        var options: String

        /// Longer lines are cut (getmntent_r(3)); those of disks are short.
        private static let lineBytesMax = 64 * 1_024

        /// What is mounted on `folder` at last (getmntent_r(3)).
        init?(at folder: String) {
            guard let table = logged("setmntent", folder, setmntent("/proc/self/mounts", "r"))
            else { return nil }
            defer { endmntent(table) }
            var found: Mount?
            var entry = mntent()
            // The entry points into it.
            let line = UnsafeMutableBufferPointer<CChar>.allocate(capacity: Self.lineBytesMax)
            defer { line.deallocate() }
            while getmntent_r(table, &entry, line.baseAddress, Int32(line.count)) != nil {
                guard String(cString: entry.mnt_dir) == folder else { continue }
                found = Mount(
                    folder: folder, type: String(cString: entry.mnt_type),
                    options: String(cString: entry.mnt_opts))
            }
            guard let found else { return nil }
            self = found
        }

        init(folder: String, type: String, options: String) {
            self.folder = folder
            self.type = type
            self.options = options
        }
    }
}
