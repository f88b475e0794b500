/// The LVM thin volume (lvmthin(7)) or ZFS dataset that holds a brick.
package struct BrickDisk: Hashable, Sendable, Codable {
    /// The directory beside a brick on btrfs that holds the copies of its snapshots.
    package static let btrfsCopies = ".gd2-snapshots"

    /// The volume group or ZFS pool.
    package var group: String
    package var volume: String
    package var mount: Mount
    /// The name of the snapshot's copy, if glusterd created it.
    package var copy: String?

    package init(group: String, volume: String, mount: Mount, copy: String? = nil) {
        (self.group, self.volume, self.mount, self.copy) = (group, volume, mount, copy)
    }

    package var name: String { "\(group)/\(volume)" }
    package var isZFS: Bool { Self.isZFS(mountType: mount.type) }

    /// True for the mount types of OpenZFS and zfs-fuse.
    package static func isZFS(mountType type: String) -> Bool {
        type == "zfs" || type == "fuse.zfs"
    }

    package struct Mount: Hashable, Sendable, Codable {
        package var directory: String
        package var type: String
        package var options: String

        private enum CodingKeys: String, CodingKey {
            case type, options
            case directory = "folder"
        }

        package init(directory: String, type: String, options: String) {
            self.directory = directory
            self.type = type
            self.options = options
        }
    }
}
