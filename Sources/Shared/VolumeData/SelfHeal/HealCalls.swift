package import Feature
package import GlusterModel
package import RESTAPI

/// The calls that inspect and heal a volume on its nodes.
package enum HealCalls {
    /// The response is keyed by the brick's position in the volume.
    package static let pending = NodeQuery<VolumeID, [Int: HealCount]>("self-heal.pending")
    /// Like `pending`, for many volumes. Omits volumes that the node has not received yet.
    package static let pendingOfMany = NodeQuery<[VolumeID], [VolumeID: [Int: HealCount]]>(
        "self-heal.pending-of-many")
    /// The response is keyed by the brick's position in the volume.
    package static let notes = NodeQuery<HealListing, [Int: PendingHeals]>("self-heal.notes")
    package static let start = NodeAction<HealRequest, Bool>("self-heal.start")
    package static let splitBrain = NodeAction<SplitBrainSpec, SplitBrainInfo>(
        "self-heal.split-brain")
    /// The response is keyed by brick index, and omits the bricks without that regular file.
    package static let replicas = NodeQuery<SplitBrainSpec, [Int: FileReplica]>(
        "self-heal.replicas")
    /// Returns the number of entries to heal for each brick, in volume order. The list is empty if
    /// the node's bricks record no pending heals.
    package static let written = NodeQuery<VolumeID, [Int]>("self-heal.written")
    package static let statistics = NodeQuery<VolumeID, [String: String]>("self-heal.statistics")
    /// Returns glfsheal's output.
    package static let report = NodeQuery<HealReportRequest, String>("self-heal.report")
    /// Returns false if the heal is still running.
    package static let file = NodeAction<FileHealRequest, Bool>("self-heal.file")
}

package struct HealCount: Hashable, Sendable, Codable {
    package var entries: Int
    /// Whether the brick's process is running.
    package var isOnline: Bool
    /// True while the brick has a fill mark.
    package var isUnfilled: Bool?
    /// For a dispersed volume, the count including recently written files.
    package var withRecent: Int?
    /// True while gd2-brickd hides interrupted writes from GlusterFS's own tools.
    package var holdsWrites: Bool?
    /// True until a requested full heal has crawled the brick.
    package var hasFullHeal: Bool?

    package init(
        entries: Int, isOnline: Bool, isUnfilled: Bool? = nil, withRecent: Int? = nil,
        holdsWrites: Bool? = nil
    ) {
        self.entries = entries
        self.isOnline = isOnline
        self.isUnfilled = isUnfilled
        self.withRecent = withRecent
        self.holdsWrites = holdsWrites
    }
}

package struct HealRequest: Hashable, Sendable, Codable {
    package var volume: VolumeID
    package var isFull: Bool
    /// The indices of bricks that need no crawl.
    package var spared: [Int]?
    /// True if the node must report and restart the full heal until it has finished.
    package var isTracked: Bool?

    package init(volume: VolumeID, isFull: Bool) {
        self.volume = volume
        self.isFull = isFull
    }
}

package struct HealReportRequest: Hashable, Sendable, Codable {
    package var volume: VolumeID
    package var view: HealReport.View
    package var isXML: Bool

    package init(volume: VolumeID, view: HealReport.View, isXML: Bool) {
        self.volume = volume
        self.view = view
        self.isXML = isXML
    }
}

package struct SplitBrainSpec: Hashable, Sendable, Codable {
    package var volume: VolumeID
    package var choice: SplitBrainChoice
    /// Nil means all files.
    package var file: String?
    /// The index of the brick whose copies are kept.
    package var brick: Int?

    package init(volume: VolumeID, choice: SplitBrainChoice, file: String? = nil, brick: Int? = nil)
    {
        self.volume = volume
        self.choice = choice
        self.file = file
        self.brick = brick
    }
}

/// A regular file on one brick.
package struct FileReplica: Hashable, Sendable, Codable {
    package var gfid: [UInt8]
    /// The seconds and nanoseconds of the mtime that the ctime feature has recorded, or else empty.
    package var mtime: [Int64]
    /// The indices of the bricks that have missed writes.
    package var accused: Set<Int>
    package var hasPendingMetadata = false

    package init(gfid: [UInt8], mtime: [Int64], accused: Set<Int> = []) {
        self.gfid = gfid
        self.mtime = mtime
        self.accused = accused
    }
}

package struct FileHealRequest: Sendable, Codable {
    package var volume: VolumeID
    package var path: VolumePath
    /// The volume's replicate xlators; none if it is dispersed.
    package var sets: [String]

    package init(volume: VolumeID, path: VolumePath, sets: [String]) {
        self.volume = volume
        self.path = path
        self.sets = sets
    }
}
