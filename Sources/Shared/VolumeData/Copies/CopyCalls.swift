package import Feature
package import GlusterModel

/// The calls that inspect the replicas on a node.
package enum CopyCalls {
    package struct Bricks: Hashable, Sendable, Codable {
        package var volume: VolumeID
        package var indices: Set<Int>
        /// In an earlier generation, an index may belong to a brick that has been replaced.
        package var generation: Int?

        package init(volume: VolumeID, indices: Set<Int>, generation: Int? = nil) {
            self.volume = volume
            self.indices = indices
            self.generation = generation
        }
    }

    /// The response is keyed by brick index.
    package static let reports = NodeQuery<Bricks, [Int: CopyReport]>("copies.reports")
    /// The paths of the node's bricks that have a fill mark. With false, the node may
    /// skip stopped volumes.
    package static let unfilled = NodeQuery<Bool, Set<BrickPath>>("copies.unfilled")
    package static let markFilled = NodeAction<Bricks, Bool>("copies.mark-filled", from: .ownNode)
}
