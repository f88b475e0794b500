package import GlusterModel

/// The thin volume of a clone's brick. Its mount point identifies it, so gd2 can remount it after a
/// reboot without an fstab entry.
package struct CloneDisk: Hashable, Sendable {
    /// Not under `/var/lib/gd2`, which gd2's systemd units hide and package removal deletes.
    private static let parent = "/srv/gd2-clones/"

    package let group: String
    package let volume: String

    package var directory: String { "\(Self.parent)\(group)/\(volume)" }

    package init(group: String, volume: String) {
        self.group = group
        self.volume = volume
    }

    /// Returns nil if the brick is not on a clone's thin volume.
    package init?(of brick: BrickPath) {
        let path = "\(brick)"
        guard path.hasPrefix(Self.parent) else { return nil }
        let parts = path.dropFirst(Self.parent.utf8.count).split(separator: "/")
        guard parts.count >= 2 else { return nil }
        self.init(group: String(parts[0]), volume: String(parts[1]))
    }
}
