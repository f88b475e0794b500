package import GlusterModel

extension Brick {
    /// The directory that holds the brick's copies on btrfs.
    package var copyDirectory: String {
        let path = "\(self.path)"
        return "\(path[..<(path.lastIndex(of: "/") ?? path.startIndex)])/\(BrickDisk.btrfsCopies)"
    }

    /// Returns the name of a copy on LVM or ZFS. The prefix distinguishes it from the thin volumes
    /// and snapshots of other programs.
    package func copyLabel(of snapshot: VolumeID) -> String { "gd2-\(snapshot)-\(index)" }

    /// Returns the copy's path, as shown to the administrator.
    package func copyPath(of snapshot: VolumeID, on disk: BrickDisk?) -> String {
        guard let disk else { return "\(copyDirectory)/\(snapshot)-\(index)" }
        let name = disk.copy ?? copyLabel(of: snapshot)
        return disk.isZFS
            ? "\(disk.mount.directory)/.zfs/snapshot/\(name)" : "/dev/\(disk.group)/\(name)"
    }

    /// Returns the copy's identifier on its node: `POOL@NAME` on ZFS, or its path otherwise.
    package func copyName(of snapshot: VolumeID, on disk: BrickDisk?) -> String {
        guard let disk, disk.isZFS else { return copyPath(of: snapshot, on: disk) }
        return "\(disk.group)@\(copyLabel(of: snapshot))"
    }
}
