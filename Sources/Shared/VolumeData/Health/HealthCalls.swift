package import Feature
package import GlusterModel

package enum HealthCalls {
    /// Returns the state of all bricks that the node supervises, in one call.
    package static let bricks = NodeQuery<Bool, [BrickVitals]>("health.bricks")
}

/// One brick's state, as its node measured it.
package struct BrickVitals: Hashable, Sendable, Codable {
    package var volume: VolumeID
    package var index: Int
    /// Nil if the brick is offline.
    package var onlineSeconds: Int64?
    /// Nil if the brick is offline, or its disk was not read in time.
    package var space: BrickUsage?
    /// ``BrickUsage/fileSystem`` of a brick that reports no ``space``.
    package var fileSystem: UInt64?
    /// The permission bits of the brick's root directory.
    package var rootMode: UInt32?
    /// The path of a directory with owner root:root and mode 000, if the node has found one.
    package var resetDirectory: String?
    /// Nil if the volume has no redundancy, or the heal index was not read.
    package var heal: HealBacklog?

    package init(volume: VolumeID, index: Int, onlineSeconds: Int64?) {
        self.volume = volume
        self.index = index
        self.onlineSeconds = onlineSeconds
    }
}

/// The usage of a brick's file system, or of its btrfs quota.
package struct BrickUsage: Hashable, Sendable, Codable {
    /// Equal for a node's bricks that share their space.
    package var fileSystem: UInt64
    package var capacityBytes: UInt64
    package var usedBytes: UInt64
    /// Excludes the blocks that are reserved for root.
    package var freeBytes: UInt64
    /// Zero on file systems that have no inode limit.
    package var inodes: UInt64 = 0
    package var freeInodes: UInt64 = 0
    /// Nil until the node has enough history.
    package var growthBytesPerDay: Int64?

    package init(fileSystem: UInt64, capacityBytes: UInt64, usedBytes: UInt64, freeBytes: UInt64) {
        self.fileSystem = fileSystem
        self.capacityBytes = capacityBytes
        self.usedBytes = usedBytes
        self.freeBytes = freeBytes
    }
}

/// The entries that a brick lists for healing, and how that list has changed.
package struct HealBacklog: Hashable, Sendable, Codable {
    package var count: HealCount
    /// How long the self-heal daemon has been idle since an entry last healed.
    package var idleSeconds: Int64 = 0
    /// The estimated time until no entries are left. Nil unless the count is falling.
    package var remainingSeconds: Int64?

    package init(count: HealCount) { self.count = count }
}
