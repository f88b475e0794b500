package import GlusterModel

package struct CorruptionQuery: Hashable, Sendable, Codable {
    package var volume: VolumeID
    /// Lists only the GFIDs that sort after this one.
    package var after: String
    /// The maximum number of GFIDs.
    package var limit: Int

    package init(volume: VolumeID, after: String = "", limit: Int) {
        (self.volume, self.after, self.limit) = (volume, after, limit)
    }
}

/// The copies that are marked as corrupted on one node's bricks.
package struct CorruptionReport: Hashable, Sendable, Codable {
    package struct File: Hashable, Sendable, Codable {
        package var gfid: String
        /// The brick's index.
        package var brick: Int
        /// The path in the volume, if it is known.
        package var path: String?

        package init(gfid: String, brick: Int, path: String?) {
            (self.gfid, self.brick, self.path) = (gfid, brick, path)
        }
    }

    package enum ScrubberFault: String, Sendable, Codable { case stopped, disconnected }

    /// The first files, sorted by GFID. `count` is the total.
    package var files: [File] = []
    package var count = 0
    /// Why the scrubber cannot find more corrupted files.
    package var fault: ScrubberFault?

    package init() {}
}
