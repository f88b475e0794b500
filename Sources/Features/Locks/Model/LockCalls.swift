package import Feature
package import GlusterModel

/// Bricks clear locks when a client reads an attribute that names them (GlusterFS
/// xlators/features/locks/src/clear.c).
package enum LockCalls {
    package struct Request: Sendable, Codable {
        package var volume: VolumeID
        package var path: VolumePath
        package var attribute: String

        package init(volume: VolumeID, path: VolumePath, attribute: String) {
            self.volume = volume
            self.path = path
            self.attribute = attribute
        }
    }

    /// Returns the lines of the bricks' report.
    package static let clear = NodeAction<Request, [String]>("locks.clear")
}
