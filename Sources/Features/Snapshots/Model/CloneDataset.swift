package import GlusterModel

/// The ZFS dataset of a clone's brick. Its mount point identifies it, and ZFS mounts it at boot.
package struct CloneDataset: Hashable, Sendable {
    private static let parent = "/srv/gd2-zfs-clones/"

    package let pool: String
    package let name: String

    package var directory: String { "\(Self.parent)\(pool)/\(name)" }

    package init(pool: String, name: String) { (self.pool, self.name) = (pool, name) }

    /// Returns nil if the brick is not on a clone's dataset.
    package init?(of brick: BrickPath) {
        let path = "\(brick)"
        guard path.hasPrefix(Self.parent) else { return nil }
        let parts = path.dropFirst(Self.parent.utf8.count).split(separator: "/")
        guard parts.count >= 2 else { return nil }
        self.init(pool: String(parts[0]), name: String(parts[1]))
    }
}
