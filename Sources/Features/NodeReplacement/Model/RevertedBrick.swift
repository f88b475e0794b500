package import Feature
package import GlusterModel

/// A brick that came back from an old image. Only the brick's node writes this record.
package struct RevertedBrick: Hashable, Sendable, Codable {
    package enum State: Hashable, Sendable, Codable {
        case waiting(cause: String)
        /// Stopped, because its old files leave no space for the heal.
        case full
        /// Still in use, because its set has no newer copy.
        case kept(sinceMs: Int64)
        /// Reset, but its old files still use space.
        case rebuilt
    }

    /// The keys are `PEER/BRICK`.
    package static let table = RecordTable<RevertedBrick>("reverted-bricks")

    package var state: State

    package init(_ state: State) { self.state = state }

    package static func key(of brick: Brick) -> String { "\(brick.peer)/\(brick.id)" }

    /// Whether the brick must not count as a copy of its set's files.
    package var isOutdated: Bool {
        switch state {
        case .waiting, .full: true
        case .kept, .rebuilt: false
        }
    }
}
