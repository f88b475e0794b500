package import GlusterModel

/// A change to other sites' keys in `authorized_keys`. These keys can run only gsyncd. Each line
/// ends with the ID of the volume that the key was accepted for.
package struct AcceptedKeys: Sendable, Codable {
    package enum Change: Sendable, Codable {
        case add(key: String)
        /// Comments out the keys, denies the volume to all other keys, and ends its sessions.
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
