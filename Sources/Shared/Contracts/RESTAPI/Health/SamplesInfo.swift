/// Throughput and capacity over the last hour or day.
public struct SamplesInfo: Hashable, Sendable, Codable {
    /// The measurements of one step. A value is absent if it is unknown.
    public struct Sample: Hashable, Sendable, Codable {
        /// Start of the step (Unix time, in seconds).
        public var time: Int64
        /// Average bytes read per second.
        public var readRate: UInt64?
        /// Average bytes written per second.
        public var writeRate: UInt64?
        /// Used space, in bytes.
        public var used: UInt64?
        /// Total size, in bytes.
        public var capacity: UInt64?

        public init(time: Int64) { self.time = time }

        enum CodingKeys: String, CodingKey {
            case time, used, capacity
            case readRate = "read-rate"
            case writeRate = "write-rate"
        }
    }

    /// Length of each step, in seconds.
    public var stepSeconds: Int64
    /// One entry for each step, oldest first. The last step is still in progress.
    public var samples: [Sample]
    /// Names of the nodes that did not respond. Their bricks are not included.
    public var missingNodes: [String]

    public init(stepSeconds: Int64, samples: [Sample], missingNodes: [String]) {
        self.stepSeconds = stepSeconds
        self.samples = samples
        self.missingNodes = missingNodes
    }

    enum CodingKeys: String, CodingKey {
        case samples
        case stepSeconds = "step-seconds"
        case missingNodes = "missing-nodes"
    }
}
