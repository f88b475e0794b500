/// The status of a volume's bitrot scrubbers.
///
/// Follows GlusterD2, which has no `missing-nodes`.
public struct ScrubStatus: Hashable, Sendable, Codable {
    /// Name of the volume.
    public var volume: String
    /// `Active` or `Paused`, followed by `(Idle)` or `(In Progress)`, as in `Active (Idle)`.
    public var state: String
    /// Scrub speed: `lazy`, `normal` or `aggressive`.
    public var throttle: String
    /// How often the volume is scrubbed, such as `daily` or `biweekly`.
    public var frequency: String
    /// Path of the signing daemon's log file on each node.
    public var signerLog: String
    /// Path of the scrubber's log file on each node.
    public var scrubberLog: String
    /// The status on each node that responded.
    public var nodes: [Node]
    /// Nodes whose status could not be retrieved.
    public var missing: [MissingScrubber]

    /// Creates a status that has no nodes yet.
    public init(
        volume: String, state: String, throttle: String, frequency: String, signerLog: String,
        scrubberLog: String
    ) {
        self.volume = volume
        self.state = state
        self.throttle = throttle
        self.frequency = frequency
        self.signerLog = signerLog
        self.scrubberLog = scrubberLog
        nodes = []
        missing = []
    }

    /// The status of the scrubber on one node. Numbers are decimal strings.
    ///
    /// Follows GlusterD2, which has no `name` or `corrupted`.
    public struct Node: Hashable, Sendable, Codable {
        /// Peer ID of the node.
        public var node: String
        /// `1` while a scrub is running, otherwise `0`.
        public var running: String
        /// Number of files that were checked.
        public var scrubbedFiles: String
        /// Number of files that were skipped because they were open or not signed yet.
        public var skippedFiles: String
        /// When the last scrub finished, as reported by the scrubber. Empty if none has finished.
        public var lastTime: String
        /// Duration of the last scrub, in seconds.
        public var lastSeconds: String
        /// Number of corrupted files.
        public var errorCount: String
        /// The entries of `corrupted`, in the scrubber's text format.
        public var objects: [String]
        /// Name of the node.
        public var name: String
        /// The corrupted files, up to 1000.
        public var corrupted: [CorruptedObject]

        /// Creates the status of a node that has not scrubbed any files.
        public init(id: String, name: String) {
            node = id
            self.name = name
            running = "0"
            scrubbedFiles = "0"
            skippedFiles = "0"
            lastTime = ""
            lastSeconds = "0"
            errorCount = "0"
            objects = []
            corrupted = []
        }

        enum CodingKeys: String, CodingKey {
            case node, name, corrupted
            case running = "scrub-running"
            case scrubbedFiles = "num-scrubbed-files"
            case skippedFiles = "num-skipped-files"
            case lastTime = "last-scrub-complete-time"
            case lastSeconds = "last-scrub-duration"
            case errorCount = "error-count"
            case objects = "corrupted-objects"
        }
    }

    enum CodingKeys: String, CodingKey {
        case volume, state, throttle, frequency, nodes
        case signerLog = "bitd-log-file"
        case scrubberLog = "scrub-log-file"
        case missing = "missing-nodes"
    }
}

/// A node whose scrub status could not be retrieved.
public struct MissingScrubber: Hashable, Sendable, Codable {
    /// Name of the node.
    public var name: String
    /// Why the status is missing.
    public var message: String

    public init(name: String, message: String) {
        self.name = name
        self.message = message
    }
}

/// A file on one brick whose content does not match its signature.
public struct CorruptedObject: Hashable, Sendable, Codable {
    /// GFID of the file.
    public var gfid: String
    /// Path of the brick.
    public var brick: String
    /// Path of the file within the brick. Empty if unknown.
    public var path: String

    public init(gfid: String, brick: String, path: String) {
        self.gfid = gfid
        self.brick = brick
        self.path = path
    }
}
