package import Feature
package import FeatureAPI
package import GlusterModel

/// The calls that gd2-rest makes to the nodes of a snapshot. Results are keyed by brick index.
package enum SnapshotCalls {
    /// Returns the offers for a volume's bricks.
    package static let offers = NodeQuery<VolumeID, [Int: SnapshotSupport]>("snapshots.offers")
    /// Returns the offers for bricks that may not exist yet.
    package static let places = NodeQuery<[Brick], [Int: SnapshotSupport]>("snapshots.places")
    package static let barrier = NodeAction<BarrierRequest, Bool>("snapshots.barrier")
    package static let status = NodeQuery<StatusRequest, [Int: CopyStatus]>("snapshots.status")
    /// Returns the copies (``Brick/copyName(of:on:)``) that do not exist.
    package static let missing = NodeQuery<[String], Set<String>>("snapshots.missing")
    /// Fails if one of the bricks cannot be emptied.
    package static let canEmpty = NodeQuery<EmptyRequest, Bool>("snapshots.can-empty")

    package struct BarrierRequest: Sendable, Codable {
        package var volume: VolumeID
        package var isUp: Bool
        /// Leaves a barrier that is already enabled unchanged. The response is then false.
        package var isExclusive: Bool?

        package init(volume: VolumeID, isUp: Bool) { (self.volume, self.isUp) = (volume, isUp) }
    }

    package struct StatusRequest: Sendable, Codable {
        package var snapshot: Snapshot
        package var serving: VolumeID?

        package init(snapshot: Snapshot, serving: VolumeID? = nil) {
            (self.snapshot, self.serving) = (snapshot, serving)
        }
    }

    package struct EmptyRequest: Sendable, Codable {
        package var volume: VolumeID
        package var indices: Set<Int>

        package init(volume: VolumeID, indices: Set<Int>) {
            (self.volume, self.indices) = (volume, indices)
        }
    }
}

/// The snapshot support of a brick's disk.
package struct SnapshotSupport: Hashable, Sendable, Codable {
    /// Why a snapshot of the brick cannot be taken now.
    package var problem: String?
    /// Nil on btrfs.
    package var disk: BrickDisk?
    /// The thin pool of `disk`, and how much of its data or metadata is used, in percent.
    package var pool: String?
    package var poolUse: Double?
    /// Nil unless the pool is nearly full and its volume group has enough free space.
    package var poolGrowth: PoolGrowth?
    /// True if the brick is filled and has no pending heals. Nil from older versions.
    package var isHealed: Bool?

    package init(
        problem: String? = nil, disk: BrickDisk? = nil, pool: String? = nil, poolUse: Double? = nil
    ) {
        (self.problem, self.disk, self.pool, self.poolUse) = (problem, disk, pool, poolUse)
    }
}

/// How much a thin pool must grow to clear its usage warning.
package struct PoolGrowth: Hashable, Sendable, Codable {
    /// `doctor` warns at or above this usage.
    package static let highPercent = 80.0

    package var dataMiB: UInt64
    package var metadataMiB: UInt64

    package init(dataMiB: UInt64, metadataMiB: UInt64) {
        (self.dataMiB, self.metadataMiB) = (dataMiB, metadataMiB)
    }
}

/// The state of one copy of a snapshot on its node.
package struct CopyStatus: Sendable, Codable {
    package var isThere: Bool
    package var pid: Int32?
    package var disk: SnapDisk?

    package init(isThere: Bool, pid: Int32? = nil, disk: SnapDisk? = nil) {
        (self.isThere, self.pid, self.disk) = (isThere, pid, disk)
    }
}
