package import BrickFormat
package import Feature
package import GlusterModel

/// The node calls of an import.
package enum GlusterdCalls {
    package static let node = NodeQuery<Bool, LegacyNode>("glusterd-import.node")
    package static let volume = NodeQuery<String, LegacyVolume>("glusterd-import.volume")
    package static let legacy = NodeQuery<String, LegacyRecords>("glusterd-import.legacy")
    /// The volume group of each path that is on LVM.
    package static let volumeGroups = NodeQuery<Set<String>, [String: String]>(
        "glusterd-import.groups")
    /// The limits, keyed by GFID. glusterd stores them only on the directories themselves.
    package static let limits = NodeQuery<QuotaPlace, [String: QuotaLimits]>(
        "glusterd-import.limits")
    package static let order = NodeAction<GlusterdCommand, GlusterdState>("glusterd-import.order")
    /// The IDs of the nodes that this glusterd is connected to, including its own.
    package static let connected = NodeQuery<Bool, Set<PeerID>>("glusterd-import.connected")

    /// The bricks of one node from which quota limits are read.
    package struct QuotaPlace: Hashable, Sendable, Codable {
        package var volume: String
        /// The number of times that quota has been enabled.
        package var version: Int
        package var bricks: [BrickPath]

        package init(volume: String, version: Int, bricks: [BrickPath]) {
            (self.volume, self.version, self.bricks) = (volume, version, bricks)
        }
    }
}
