/// A change that continues independently of the request that started it.
public struct JobInfo: Hashable, Sendable, Codable {
    /// State of a job. `done`, `failed` and `cancelled` are final.
    public enum State: String, Hashable, Sendable, Codable, CaseIterable {
        case running, undoing, done, failed, cancelled

        public var hasEnded: Bool { self != .running && self != .undoing }
    }

    /// The progress of a job.
    public struct Progress: Hashable, Sendable, Codable {
        /// Number of completed steps.
        public var done: Int
        /// Total number of steps: 100 if `done` is a percentage, and 0 if there is nothing to
        /// count.
        public var steps: Int
        /// Human-readable description of the progress.
        public var text: String
        /// Peers and bricks that have not reported or cleaned up yet. Absent if there are none.
        public var missing: [String]?

        public init(done: Int, steps: Int, text: String, missing: [String]? = nil) {
            self.done = done
            self.steps = steps
            self.text = text
            self.missing = missing
        }
    }

    /// The error of a failed or cancelled job.
    public struct Failure: Hashable, Sendable, Codable {
        /// Kind of error, such as `invalid`, `conflict`, `unavailable` or `timed-out`.
        public var code: String
        /// Human-readable description of the error.
        public var message: String
        /// Machine-readable details, as in an error response. Absent if there are none.
        public var fields: [String: String]?

        public init(code: String, message: String, fields: [String: String]? = nil) {
            self.code = code
            self.message = message
            self.fields = fields
        }
    }

    /// ID of the job.
    public var id: String
    /// What the job does, such as `create-volume` or `replace-brick`.
    public var operation: String
    /// The affected object, such as `volume/NAME`.
    public var object: String
    /// State of the job.
    public var state: State
    /// The user who started the job.
    public var by: String
    /// ID of the peer that runs the job.
    public var peerID: String
    /// Name of the peer that runs the job.
    public var peer: String
    /// Progress of the job.
    public var progress: Progress
    /// Start time (RFC 3339, UTC).
    public var started: String
    /// End time (RFC 3339, UTC). Absent until the job has finished.
    public var ended: String?
    /// API path of the object that the job created or changed. Absent unless the job is `done`.
    public var result: String?
    /// Why the job failed or was cancelled.
    public var error: Failure?

    public init(
        id: String, operation: String, object: String, state: State, progress: Progress
    ) {
        self.id = id
        self.operation = operation
        self.object = object
        self.state = state
        self.progress = progress
        by = ""
        peerID = ""
        peer = ""
        started = ""
    }

    enum CodingKeys: String, CodingKey {
        case id, operation, object, state, by, peer, progress, started, ended, result, error
        case peerID = "peer-id"
    }
}

/// The query parameter that makes a change return its job immediately, with status 202.
public let asyncParameter = "async"
/// A request that repeats an earlier request with the same key gets the earlier response.
public let idempotencyHeader = "Idempotency-Key"
