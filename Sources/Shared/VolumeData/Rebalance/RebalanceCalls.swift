package import Feature
package import GlusterModel

/// The calls about a rebalance or a brick removal on a volume's nodes.
package enum RebalanceCalls {
    package static let status = NodeQuery<WantedRebalance, RebalanceReport>("rebalance.status")
    package static let stop = NodeAction<WantedRebalance, Bool>("rebalance.stop")
    /// gd2-pmap says so.
    package static let ended = NodeAction<TaskEnd, Bool>("rebalance.ended", from: .pmap)
    /// For each of these bricks of the node.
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

/// The files that a brick still has after it was emptied. A client that learned of the removal late
/// may have put them there.
package struct LeftFiles: Hashable, Sendable, Codable {
    /// The path of one of them in the volume.
    package var first: String?
    /// Whether the time was enough to look through the whole brick.
    package var isComplete = true

    package init() {}
}
