import Glibc
import HostSystem

extension Btrfs {
    /// BTRFS_IOC_FS_INFO and BTRFS_IOC_INO_LOOKUP (linux/btrfs.h), as encoded on x86-64 and arm64.
    private static let fileSystemInfo: UInt = 0x8400_941F
    private static let inodeLookup: UInt = 0xD000_9412

    /// Returns the bytes that count against a subvolume's limit, including writes that are not
    /// committed yet. Returns nil if `path` is not a subvolume, quotas are off, or Linux is older
    /// than 5.9. Starts no process, but blocks on the disk.
    public static func limitedUsage(ofSubvolumeAt path: String) -> UInt64? {
        guard Subvolume(path).isThere, let group = quotaGroupDirectory(of: path),
            let committed = number(in: "\(group)/referenced"),
            let reserved = number(in: "\(group)/rsv_data")
        else { return nil }
        return committed &+ reserved
    }

    /// The subvolume's directory in sysfs (btrfs(5), "SYSFS INTERFACE").
    private static func quotaGroupDirectory(of path: String) -> String? {
        let directory = logged("open", path, open(path, O_RDONLY | O_DIRECTORY | O_CLOEXEC))
        guard directory >= 0 else { return nil }
        defer { close(directory) }
        // The file system's UUID is at offset 16 of `btrfs_ioctl_fs_info_args`.
        var info = [UInt8](repeating: 0, count: 1_024)
        // `btrfs_ioctl_ino_lookup_args` begins with the subvolume's ID and the inode to look up.
        var lookup = [UInt64](repeating: 0, count: 512)
        lookup[1] = UInt64(Subvolume.rootInode)
        guard logged("ioctl", path, control(directory, fileSystemInfo, &info)) == 0,
            logged("ioctl", path, control(directory, inodeLookup, &lookup)) == 0
        else { return nil }
        return "/sys/fs/btrfs/\(uuidText(info[16..<32]))/qgroups/0_\(lookup[0])"
    }

    static func uuidText(_ bytes: some Sequence<UInt8>) -> String {
        var text = ""
        for (index, byte) in bytes.enumerated() {
            if [4, 6, 8, 10].contains(index) { text += "-" }
            text += byte < 16 ? "0" : ""
            text += String(byte, radix: 16)
        }
        return text
    }

    private static func control(_ file: Int32, _ request: UInt, _ data: UnsafeMutableRawPointer)
        -> Int32
    {
        ioctl(file, request, data)
    }

    private static func number(in path: String) -> UInt64? {
        let file = logged("open", path, open(path, O_RDONLY | O_CLOEXEC))
        guard file >= 0 else { return nil }
        defer { close(file) }
        var text = [UInt8](repeating: 0, count: 32)
        let count = read(file, &text, 32)
        // The value ends with a newline.
        return count > 1 ? UInt64(String(decoding: text.prefix(count - 1), as: UTF8.self)) : nil
    }
}
