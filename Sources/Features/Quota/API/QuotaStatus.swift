/// The quota status of a volume.
public struct QuotaStatus: Hashable, Sendable, Codable {
    /// Name of the volume.
    public var volume: String
    /// True if quota is enabled.
    public var isEnabled: Bool
    /// True if all bricks have finished the crawl that follows enabling or disabling quota.
    public var isComplete: Bool
    /// The progress of the crawl on each brick.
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

/// The crawl that counts a brick's files after quota is enabled, or cleans up after it is disabled.
public struct BrickCrawl: Hashable, Sendable, Codable {
    /// State of a brick's quota crawl.
    public enum State: String, Hashable, Sendable, Codable, CaseIterable {
        case waiting, running, done, unknown
    }

    /// The brick, as `HOST:/PATH`.
    public var brick: String
    /// State of the crawl.
    public var state: State
    /// Number of files and directories visited so far.
    public var files: Int
    /// Duration of the crawl so far, in seconds.
    public var seconds: Int
    /// Why the state is unknown, or why the last attempt failed.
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
