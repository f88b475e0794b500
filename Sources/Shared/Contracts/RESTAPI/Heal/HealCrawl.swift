/// The most recent crawls of one brick by the self-heal daemon.
public struct BrickCrawls: Hashable, Sendable, Codable {
    /// The brick, as `HOST:/PATH`.
    public var name: String
    /// The crawls that the daemon has recorded.
    public var crawls: [HealCrawl] = []
    /// Why the crawls could not be retrieved.
    public var message: String?

    public init(name: String) { self.name = name }
}

/// One crawl of a brick by the self-heal daemon.
public struct HealCrawl: Hashable, Sendable, Codable {
    /// `INDEX` or `FULL`.
    public var kind: String
    /// Start time in the node's time zone, in the format of ctime(3).
    public var started: String
    /// End time, in the same format as `started`. Absent while the crawl is running.
    public var ended: String?
    /// Number of entries that were healed.
    public var healed = 0
    /// Number of entries that were found in split-brain.
    public var splitBrain = 0
    /// Number of entries that failed to heal.
    public var failed = 0

    public init(kind: String, started: String) {
        self.kind = kind
        self.started = started
    }

    enum CodingKeys: String, CodingKey {
        case kind, started, ended, healed, failed
        case splitBrain = "split-brain"
    }
}
