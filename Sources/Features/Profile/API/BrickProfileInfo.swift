/// The I/O statistics of one brick.
///
/// Follows GlusterD2, which has no `name` or `message`.
public struct BrickProfileInfo: Hashable, Sendable, Codable {
    /// The brick, as `PEER-ID:/PATH`.
    public var brickName: String
    /// The brick, as `HOST:/PATH`.
    public var name: String
    /// Statistics since the brick started or they were cleared. Absent if not requested.
    public var cumulative: ProfileStats?
    /// Statistics since the previous request. Absent if not requested.
    public var interval: ProfileStats?
    /// Why the statistics could not be retrieved.
    public var message: String?

    public init(brickName: String, name: String) {
        self.brickName = brickName
        self.name = name
    }

    enum CodingKeys: String, CodingKey {
        case name, message
        case brickName = "brick-name"
        case cumulative = "cumulative-stats"
        case interval = "interval-stats"
    }
}

/// The I/O statistics of a brick over one period.
///
/// Follows GlusterD2, which has no `block-stats`.
public struct ProfileStats: Hashable, Sendable, Codable {
    /// Length of the period in seconds, as a decimal string.
    public var duration: String
    /// Number of bytes read, as a decimal string.
    public var dataRead: String
    /// Number of bytes written, as a decimal string.
    public var dataWritten: String
    /// Sequence number of the interval as a decimal string, or `-1` for cumulative statistics.
    public var interval: String
    /// Total time of all file operations, in nanoseconds. Despite its name, not a percentage.
    public var latency: Double
    /// Statistics by file operation, such as `WRITE`.
    public var calls: [String: ProfileCall]?
    /// Numbers of reads and writes by block size.
    public var blocks: [ProfileBlocks]

    public init(
        duration: String, dataRead: String, dataWritten: String, interval: String, latency: Double,
        calls: [String: ProfileCall], blocks: [ProfileBlocks]
    ) {
        self.duration = duration
        self.dataRead = dataRead
        self.dataWritten = dataWritten
        self.interval = interval
        self.latency = latency
        self.calls = calls
        self.blocks = blocks
    }

    enum CodingKeys: String, CodingKey {
        case duration, interval
        case dataRead = "data-read"
        case dataWritten = "data-write"
        case latency = "percentage-avg-latency"
        case calls = "stat-info"
        case blocks = "block-stats"
    }
}

/// The statistics of one type of file operation. Numbers are decimal strings.
public struct ProfileCall: Hashable, Sendable, Codable {
    /// Number of calls.
    public var hits: String
    /// Average latency, in nanoseconds.
    public var average: String
    /// Minimum latency, in nanoseconds.
    public var shortest: String
    /// Maximum latency, in nanoseconds.
    public var longest: String
    /// This operation's share of the total time of all operations, in percent.
    public var percentage: String

    public init(
        hits: String, average: String, shortest: String, longest: String, percentage: String
    ) {
        self.hits = hits
        self.average = average
        self.shortest = shortest
        self.longest = longest
        self.percentage = percentage
    }

    enum CodingKeys: String, CodingKey {
        case hits
        case average = "avglatency"
        case shortest = "minlatency"
        case longest = "maxlatency"
        case percentage = "%-latency"
    }
}

/// The reads and writes in one range of block sizes.
public struct ProfileBlocks: Hashable, Sendable, Codable {
    /// The range includes blocks of at least this many bytes, and fewer than twice as many.
    public var size: UInt64
    /// Number of reads.
    public var reads: UInt64
    /// Number of writes.
    public var writes: UInt64

    public init(size: UInt64, reads: UInt64, writes: UInt64) {
        self.size = size
        self.reads = reads
        self.writes = writes
    }
}
