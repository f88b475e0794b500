/// The answer to `GET /v1/quota/{volume}`.
public struct QuotaStatus: Hashable, Sendable, Codable {
    public var volume: String
    public var isEnabled: Bool
    /// Whether all bricks have counted what their directories hold, or have removed that.
    public var isComplete: Bool
    public var bricks: [BrickCrawl]

    public init(volume: String, isEnabled: Bool, bricks: [BrickCrawl]) {
        self.volume = volume
        self.isEnabled = isEnabled
        isComplete = bricks.allSatisfy { $0.state == .done }
        self.bricks = bricks
    }

    enum CodingKeys: String, CodingKey {
        case volume, bricks
        case isEnabled = "enabled"
        case isComplete = "complete"
    }
}

/// The walk over the files of one brick after quota was turned on or off.
public struct BrickCrawl: Hashable, Sendable, Codable {
    public enum State: String, Hashable, Sendable, Codable, CaseIterable {
        case waiting, running, done, unknown
    }

    /// `HOST:PATH`
    public var brick: String
    public var state: State
    /// Files and directories so far.
    public var files: Int
    public var seconds: Int
    /// Why the state is not known, or what went wrong in the last try.
    public var message: String?

    public init(
        brick: String, state: State, files: Int = 0, seconds: Int = 0, message: String? = nil
    ) {
        self.brick = brick
        self.state = state
        self.files = files
        self.seconds = seconds
        self.message = message
    }
}
