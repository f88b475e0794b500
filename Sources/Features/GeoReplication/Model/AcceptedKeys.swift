package import GlusterModel

/// The keys of other sites in `authorized_keys`. They may run gsyncd, and nothing else. Each line
/// ends with the volume that it was accepted for.
package struct AcceptedKeys: Sendable, Codable {
    package enum Change: Sendable, Codable {
        case add(key: String)
        /// Makes them comments, and ends the sessions that they have opened.
        case suspend
        case resume
    }

    package var volume: VolumeID
    package var user: String
    package var change: Change

    package init(volume: VolumeID, user: String, change: Change) {
        (self.volume, self.user, self.change) = (volume, user, change)
    }
}
