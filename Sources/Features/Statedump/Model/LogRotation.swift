package import Feature
package import GlusterModel

/// A request to rotate brick logs on one node.
package struct LogRotation: Sendable, Codable {
    /// Returns the outcome for each running brick, keyed by the brick's path.
    package static let action = NodeAction<LogRotation, [String: Outcome]>("statedump.rotate-logs")

    package enum Outcome: Hashable, Sendable, Codable {
        case renamed(path: String)
        case failed(cause: String)
    }

    package var volume: VolumeID
    /// The only brick to rotate, or nil for all.
    package var brick: BrickPath?
    /// The suffix of the old logs. A repeated request with the same suffix renames nothing.
    package var unixSeconds: Int

    package init(volume: VolumeID, brick: BrickPath?, unixSeconds: Int) {
        self.volume = volume
        self.brick = brick
        self.unixSeconds = unixSeconds
    }
}
