package import GlusterModel
package import Transaction

/// The input of the snapshot steps.
package struct SnapshotStep: Hashable, Sendable, Codable {
    /// How a brick that a restore has emptied gets its files.
    package enum Refill: String, Sendable, Codable {
        /// As after `replace-brick`, the brick starts only once the rest of its set has recorded
        /// that it is empty (docs/internals/replicas.md).
        case heal
        /// The whole set is newer than the snapshot, and starts as after `add-brick`.
        case rebalance
    }

    package var snapshot: VolumeID
    /// Distinguishes restores of the same snapshot.
    package var restore: VolumeID?
    /// The disks of the bricks that are not on btrfs, keyed by brick index.
    package var disks: [Int: BrickDisk]?
    /// The bricks that a restore empties, by index.
    package var emptied: [Int: Refill]?
    /// True if a snapshot of one set is restored to a volume that has several.
    package var setsRootLayout: Bool?

    package init(snapshot: VolumeID, restore: VolumeID? = nil, disks: [Int: BrickDisk]? = nil) {
        (self.snapshot, self.restore, self.disks) = (snapshot, restore, disks)
    }
}

/// The input that a node needs to create a clone's bricks.
package struct CloneStep: Hashable, Sendable, Codable {
    /// The names of the snapshot's copies, keyed by brick index (``Brick/copyName(of:on:)``).
    package var copies: [Int: String]
    /// The name that GlusterFS used for the snapshot's origin volume.
    package var former: VolumeName
    /// The indices of the bricks whose copies are missing.
    package var missing: [Int]?

    package init(copies: [Int: String], former: VolumeName, missing: [Int]?) {
        (self.copies, self.former, self.missing) = (copies, former, missing)
    }
}

extension StepName {
    package static let barrierOn = StepName(rawValue: "snapshot-barrier-on")
    package static let takeCopies = StepName(rawValue: "snapshot-take")
    package static let barrierOff = StepName(rawValue: "snapshot-barrier-off")
    package static let removeCopies = StepName(rawValue: "snapshot-remove")
    package static let exchangeBricks = StepName(rawValue: "snapshot-exchange")
    package static let dropBricks = StepName(rawValue: "snapshot-drop")
    package static let cloneBricks = StepName(rawValue: "snapshot-clone")
    package static let dropClone = StepName(rawValue: "snapshot-deactivate")
}
