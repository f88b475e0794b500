package import Feature
package import GlusterModel

/// A number on a brick's disk that only grows. It is synced before it is published in the store, so
/// a lower number than the published one proves that the disk went back in time.
package struct BrickCounter: Hashable, Sendable, Codable {
    /// Nil if the brick has no counter yet.
    package var value: Int?
    /// Whether the brick is kept from starting until it is reset.
    package var isHeld: Bool
    /// Whether ``BrickPath/revertedFiles`` exists.
    package var hasOldFiles: Bool

    package init(value: Int?, isHeld: Bool = false, hasOldFiles: Bool = false) {
        (self.value, self.isHeld, self.hasOldFiles) = (value, isHeld, hasOldFiles)
    }

    /// Nil if that is unknown. Read `published` before the disk, or a concurrent increment would
    /// look like a reversion.
    package func isReverted(from published: Int?) -> Bool? {
        if isHeld { return true }
        guard let value, let published else { return nil }
        return value < published
    }

    /// The node's published counters, in one record named ``key``.
    package static func table(of peer: PeerID) -> RecordTable<[BrickID: Int]> {
        RecordTable("brick-counters/\(peer)")
    }

    package static let key = "all"
}

extension BrickPath {
    /// Stored on `.glusterfs`, which heals do not copy.
    package static let counterAttribute = "trusted.gd2.counter"
    package static let revertedName = "gd2-reverted"

    /// Where a reverted brick's old files are kept.
    package var revertedFiles: String { "\(self)/.glusterfs/\(Self.revertedName)" }
}

package enum CounterCalls {
    /// A change that applies only if the brick's counter is still `found`.
    package struct Change: Hashable, Sendable, Codable {
        package var volume: VolumeID
        package var brick: BrickID
        package var found: Int?
        package var next: Int

        package init(volume: VolumeID, brick: BrickID, found: Int?, next: Int) {
            (self.volume, self.brick, self.found, self.next) = (volume, brick, found, next)
        }
    }

    /// Omits bricks that are unreadable or not meant to run.
    package static let read = NodeQuery<Bool, [BrickID: BrickCounter]>("counters.read")
    /// Returns the counters that were synced to disk.
    package static let advance = NodeAction<[Change], [BrickID: Int]>(
        "counters.advance", from: .ownNode)
    /// Stops the brick and sets its files aside. Returns whether there is room to rebuild it.
    package static let setAside = NodeAction<Change, Bool>("counters.set-aside", from: .ownNode)
}
