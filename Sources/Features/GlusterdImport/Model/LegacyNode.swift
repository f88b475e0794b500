package import GlusterModel

/// What glusterd's files on one node say, in short: enough to compare the nodes.
package struct LegacyNode: Hashable, Sendable, Codable {
    /// The node's id; nil: glusterd was never used here.
    package var id: String?
    package var opVersion: Int?
    package var isRunning = false
    /// Bricks that glusterd started and that are still running. Nil from older nodes.
    package var runningBricks: [BrickPath]?
    package var peers: [LegacyPeer] = []
    /// By name.
    package var volumes: [String: LegacyVolumeCopy] = [:]
    /// How many snapshots there are of each volume.
    package var snapshots: [String: Int] = [:]
    /// Of the whole cluster.
    package var options: [String: String] = [:]

    package init() {}
}

/// Another node, as this one's glusterd knows it.
package struct LegacyPeer: Hashable, Sendable, Codable {
    package var id: String
    package var names: [String]
    /// `GD_FRIEND_STATE_*` of glusterd-sm.h: 3 is a friend, 6 a rejected one.
    package var state: Int

    package init(id: String, names: [String], state: Int) {
        (self.id, self.names, self.state) = (id, names, state)
    }
}

/// One node's copy of a volume's configuration.
package struct LegacyVolumeCopy: Hashable, Sendable, Codable {
    /// Raised with each change; glusterd takes a copy with a higher one over from its peers.
    package var version: Int
    /// Of the whole file; nil: the file is absent or has no volume in it.
    package var digest: String?
    /// Files are being moved on this node.
    package var isRebalancing: Bool

    package init(version: Int, digest: String?, isRebalancing: Bool) {
        (self.version, self.digest, self.isRebalancing) = (version, digest, isRebalancing)
    }
}
