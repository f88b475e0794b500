package import GlusterModel

/// The files for which a brick records pending heals.
package struct PendingHeals: Hashable, Sendable, Codable {
    /// Sorted by GFID.
    package var files: [HealNote]
    /// Whether the list is truncated.
    package var isPart: Bool

    package init(files: [HealNote], isPart: Bool) {
        self.files = files
        self.isPart = isPart
    }
}

/// The pending heals that one brick records for a file or directory.
package struct HealNote: Hashable, Sendable, Codable {
    package var gfid: String
    /// The path within the volume, or empty if it is unknown.
    package var path: String
    /// The bricks that this brick blames for missing changes. It blames itself after an interrupted
    /// write.
    package var accused: [HealKind: Set<Int>]
    /// When this copy was last written, in nanoseconds since 1970 by its node's clock.
    package var modifiedNs: Int64?

    package init(gfid: String, path: String, accused: [HealKind: Set<Int>]) {
        self.gfid = gfid
        self.path = path
        self.accused = accused
    }
}

/// The three counters of a `trusted.afr.*` attribute, in their order (GlusterFS
/// xlators/cluster/afr/src/afr.h, afr_transaction_type).
package enum HealKind: Int, Sendable, Codable, CaseIterable {
    case data, attributes, names
}

/// A query for the pending heals that a node's bricks record.
package struct HealListing: Hashable, Sendable, Codable {
    package var volume: VolumeID
    /// The listing starts after this GFID.
    package var after: String
    /// Also list dispersed files that were just written, because a brick is offline.
    package var includesRecent: Bool?

    package init(volume: VolumeID, after: String, includesRecent: Bool) {
        self.volume = volume
        self.after = after
        self.includesRecent = includesRecent
    }

    package static let filesMax = 1_000
    /// The limit for all bricks of a node. A response is limited to 4 MiB, and escaping can
    /// lengthen names.
    package static let bytesMax = 1 << 20
    /// The size of an entry without its path.
    package static let noteBytes = 185
}
