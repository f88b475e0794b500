/// The busiest files of one brick.
public struct BrickTopInfo: Hashable, Sendable, Codable {
    /// The brick, as `HOST:/PATH`.
    public var name: String
    /// The files, highest `value` first.
    public var files: [TopFile]
    /// Numbers of open files. Present only for the operation `open`.
    public var open: OpenFiles?
    /// Measured throughput of the disk, in MB/s. Present only if `bs` and `count` were given.
    public var throughput: Double?
    /// Duration of the measurement, in microseconds. Present only with `throughput`.
    public var microseconds: Double?
    /// Why the statistics could not be retrieved.
    public var message: String?

    public init(name: String, files: [TopFile]) {
        self.name = name
        self.files = files
    }
}

/// One of the busiest files of a brick.
public struct TopFile: Hashable, Sendable, Codable {
    /// Path from the root of the volume.
    public var path: String
    /// Number of calls or, for `read-perf` and `write-perf`, throughput in MB/s.
    public var value: UInt64
    /// For `read-perf` and `write-perf`, the time of the measurement (Unix time, in seconds).
    public var seconds: Int64?
    /// The fraction of a second to add to `seconds`, in microseconds.
    public var microseconds: Int?

    public init(path: String, value: UInt64, seconds: Int64?) {
        self.path = path
        self.value = value
        self.seconds = seconds
    }
}

/// The numbers of open files on a brick.
public struct OpenFiles: Hashable, Sendable, Codable {
    /// Number of files that are open now.
    public var now: UInt64
    /// The highest number of files that were open at the same time.
    public var most: UInt64
    /// When `most` was reached, in UTC, as formatted by the brick.
    public var mostAt: String

    public init(now: UInt64, most: UInt64, mostAt: String) {
        self.now = now
        self.most = most
        self.mostAt = mostAt
    }

    enum CodingKeys: String, CodingKey {
        case now, most
        case mostAt = "most-at"
    }
}
