import CLinux
import FeatureModel
import Glibc
import HostSystem

extension BrickDisk.Mount {
    /// Longer lines are truncated (getmntent_r(3)), but the lines for disks are short.
    private static let lineBytesMax = 64 * 1_024

    /// Finds the topmost mount on `directory` (getmntent_r(3)).
    init?(at directory: String) {
        guard let table = logged("setmntent", directory, setmntent("/proc/self/mounts", "r"))
        else { return nil }
        defer { endmntent(table) }
        var found: Self?
        var entry = mntent()
        // The fields of `entry` point into this buffer.
        let line = UnsafeMutableBufferPointer<CChar>.allocate(capacity: Self.lineBytesMax)
        defer { line.deallocate() }
        while getmntent_r(table, &entry, line.baseAddress, Int32(line.count)) != nil {
            guard String(cString: entry.mnt_dir) == directory else { continue }
            found = Self(
                directory: directory, type: String(cString: entry.mnt_type),
                options: String(cString: entry.mnt_opts))
        }
        guard let found else { return nil }
        self = found
    }
}
