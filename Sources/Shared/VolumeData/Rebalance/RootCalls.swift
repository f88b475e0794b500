package import Feature
package import GlusterModel

/// The calls that prepare a volume's root directory for more sets. gd2-rest's `Rebalance/Root`
/// explains why each is needed.
package enum RootCalls {
    package struct Bricks: Sendable, Codable {
        package var volume: VolumeID
        package var ids: Set<BrickID>

        package init(volume: VolumeID, ids: Set<BrickID>) {
            self.volume = volume
            self.ids = ids
        }
    }

    /// Returns the readable roots, by brick index.
    package static let survey = NodeQuery<Bricks, [Int: BrickRoot]>("layout.survey")
    /// Writes a root layout to each local brick that does not have one. Returns false if a brick
    /// was skipped because its disk is not mounted or not writable.
    package static let setLayout = NodeAction<VolumeID, Bool>("layout.set-root")
    /// Sets the layout through a client, which records a pending heal for each brick that is down.
    package static let setLayoutMounted = NodeAction<Outage, Bool>("layout.set-root-mounted")
    /// Filters the given volumes to those with a local brick that has no root layout.
    package static let missingLayouts = NodeQuery<[VolumeID], [VolumeID]>("layout.missing")
    package static let addEmptyLayout = NodeAction<Bricks, [Int: Bool]>("layout.add-empty")
    /// A brick caches the timestamps, so they must be set through a client.
    package static let touch = NodeAction<Outage, Bool>("layout.touch-root")
    package static let lookUpTop = NodeAction<Outage, Bool>("layout.look-up-top")
}

/// The root directory of a volume on one brick.
package struct BrickRoot: Hashable, Sendable, Codable {
    /// Nil if the root has no layout.
    package var hasRange: Bool?
    package var modeAndOwner: [UInt32]
    package var hasInvalidTime: Bool
    package var isWritable: Bool

    package init(
        hasRange: Bool? = nil, modeAndOwner: [UInt32], hasInvalidTime: Bool = false,
        isWritable: Bool = true
    ) {
        self.hasRange = hasRange
        self.modeAndOwner = modeAndOwner
        self.hasInvalidTime = hasInvalidTime
        self.isWritable = isWritable
    }
}

/// The bricks of a volume that are down.
package struct Outage: Sendable, Codable {
    package var volume: VolumeID
    /// Their indices.
    package var bricks: [Int]

    package init(volume: VolumeID, bricks: [Int]) {
        self.volume = volume
        self.bricks = bricks
    }
}
