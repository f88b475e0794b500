package import GlusterModel

/// What a brick says of the files that others lack changes of.
package struct HealNotes: Hashable, Sendable, Codable {
    /// By ascending id.
    package var files: [HealNote]
    /// Whether it has more than these.
    package var isPart: Bool

    package init(files: [HealNote], isPart: Bool) {
        self.files = files
        self.isPart = isPart
    }
}

/// A file or directory, as one brick has it.
package struct HealNote: Hashable, Sendable, Codable {
    package var gfid: String
    /// In the volume; empty where it is not known.
    package var path: String
    /// Bricks that lack changes of it, as this one says; itself when it was interrupted.
    package var accused: [HealKind: Set<Int>]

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

/// A question for what the bricks of a node note.
package struct HealListing: Hashable, Sendable, Codable {
    package var volume: VolumeID
    /// The last id that is known already.
    package var after: String
    /// Also list dispersed files that were just written, because a brick is offline.
    package var includesRecent: Bool?

    package init(volume: VolumeID, after: String, includesRecent: Bool) {
        self.volume = volume
        self.after = after
        self.includesRecent = includesRecent
    }

    package static let filesMax = 1_000
    /// Of all bricks of a node: an answer may have 4 MiB, and a name can need escapes.
    package static let bytesMax = 1 << 20
    /// Of a note without its path.
    package static let noteBytes = 150
}
