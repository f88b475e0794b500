package import GlusterModel

/// The thin volume of a clone's brick. Where it is mounted says which one it is, so that it is
/// mounted again after a reboot without an entry in fstab.
package struct CloneDisk: Hashable, Sendable {
    /// Not below `/var/lib/gd2`, which the units of gd2 hide, and a removed package takes along.
    private static let parent = "/srv/gd2-clones/"

    package let group: String
    package let volume: String

    package var folder: String { "\(Self.parent)\(group)/\(volume)" }

    package init(group: String, volume: String) {
        self.group = group
        self.volume = volume
    }

    /// Nil for bricks that are elsewhere.
    package init?(of brick: BrickPath) {
        let path = "\(brick)"
        guard path.hasPrefix(Self.parent) else { return nil }
        let parts = path.dropFirst(Self.parent.utf8.count).split(separator: "/")
        guard parts.count >= 2 else { return nil }
        self.init(group: String(parts[0]), volume: String(parts[1]))
    }
}
