package import Feature
package import GlusterModel

/// The calls that gd2-rest makes to the node of a replaced disk.
package enum ReplacementCalls {
    /// Returns one result for each brick. Fails if a brick cannot be read.
    package static let examine = NodeQuery<[VolumeBrick], [BrickPresence]>("devices.presence")
    /// Returns the mount point of a directory's file system. Fails unless it is writable.
    package static let mountPoint = NodeQuery<String, String>(
        "devices.mount-point", timeout: .seconds(20))
    /// Creates the parent directories of bricks.
    package static let makeParents = NodeAction<[BrickPath], Bool>("devices.make-parents")
}

package struct VolumeBrick: Hashable, Sendable, Codable {
    package var volume: VolumeID
    package var brick: Brick

    package init(_ brick: Brick, of volume: VolumeID) {
        self.volume = volume
        self.brick = brick
    }
}

/// What a node finds at the path of a brick.
package enum BrickPresence: String, Sendable, Codable {
    /// The directory has the volume's ID.
    case present
    /// The directory is empty or missing.
    case blank
    /// The storage that gd2 created is missing, so a brick at this path would have no size limit.
    case unprovisioned
    /// The directory has files, but not the volume's ID.
    case foreign
}
