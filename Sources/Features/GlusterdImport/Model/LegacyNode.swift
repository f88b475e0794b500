package import GlusterModel

/// A summary of glusterd's files on one node, with enough detail to compare nodes.
package struct LegacyNode: Hashable, Sendable, Codable {
    /// The node's glusterd ID, or nil if glusterd has never run on it.
    package var id: String?
    package var opVersion: Int?
    package var isRunning = false
    /// Bricks that glusterd started and that are still running. Nil from older nodes.
    package var runningBricks: [BrickPath]?
    package var peers: [LegacyPeer] = []
    /// Keyed by volume name.
    package var volumes: [String: LegacyVolumeCopy] = [:]
    /// The number of snapshots of each volume.
    package var snapshots: [String: Int] = [:]
    /// Cluster-wide options.
    package var options: [String: String] = [:]
    /// The options of each user-defined group. Nil from older nodes.
    package var groups: [String: [String: String]]?

    package init() {}
}

/// A peer as recorded by this node's glusterd.
package struct LegacyPeer: Hashable, Sendable, Codable {
    package var id: String
    package var names: [String]
    /// `GD_FRIEND_STATE_*` in glusterd-sm.h: 3 is befriended, 6 is rejected.
    package var state: Int

    package init(id: String, names: [String], state: Int) {
        (self.id, self.names, self.state) = (id, names, state)
    }
}

/// One node's copy of a volume's configuration.
package struct LegacyVolumeCopy: Hashable, Sendable, Codable {
    /// Incremented on each change. glusterd adopts a peer's copy if its version is higher.
    package var version: Int
    /// The digest of the whole file, or nil if the file is missing or has no volume ID.
    package var digest: String?
    /// Whether this node is migrating files.
    package var isRebalancing: Bool

    package init(version: Int, digest: String?, isRebalancing: Bool) {
        (self.version, self.digest, self.isRebalancing) = (version, digest, isRebalancing)
    }
}
