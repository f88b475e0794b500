package import Feature
package import GlusterModel

/// The calls that monitor and stop a rebalance or a brick removal on a volume's nodes.
package enum RebalanceCalls {
    package static let status = NodeQuery<WantedRebalance, RebalanceReport>("rebalance.status")
    package static let stop = NodeAction<WantedRebalance, Bool>("rebalance.stop")
    /// gd2-pmap sends this when a rebalance process reports that it has finished.
    package static let ended = NodeAction<TaskEnd, Bool>("rebalance.ended", from: .pmap)
    /// Searches each of the given local bricks for remaining files.
    package static let left = NodeQuery<LeavingBricks, [LeftFiles]>("rebalance.left")
    /// Roughly how many files the node's bricks have.
    package static let files = NodeQuery<VolumeID, Int>("rebalance.files")
}

package struct LeavingBricks: Hashable, Sendable, Codable {
    package var volume: VolumeID
    package var bricks: [Int]

    package init(volume: VolumeID, bricks: [Int]) {
        self.volume = volume
        self.bricks = bricks
    }
}

package struct WantedRebalance: Hashable, Sendable, Codable {
    package var volume: VolumeID
    package var task: String

    package init(volume: VolumeID, task: String) {
        self.volume = volume
        self.task = task
    }
}

/// The files that remain on a brick after a migration. A client that received the new topology late
/// may have created them.
package struct LeftFiles: Hashable, Sendable, Codable {
    /// The path of one remaining file, within the volume.
    package var first: String?
    /// Whether the whole brick was searched before the timeout.
    package var isComplete = true

    package init() {}
}
