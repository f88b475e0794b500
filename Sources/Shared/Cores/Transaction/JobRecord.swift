public import GlusterModel

/// A piece of work that a client requested, stored at `jobs/<id>` until it leaves the history. It
/// survives the client and the coordinator.
public struct JobRecord: Hashable, Sendable, Codable {
    public enum State: String, Hashable, Sendable, Codable, CaseIterable {
        case running
        /// Its transaction is being rolled back. Derived from the journal for display; never
        /// stored.
        case undoing
        case done, failed, cancelled

        public var hasEnded: Bool {
            switch self {
            case .running, .undoing: false
            case .done, .failed, .cancelled: true
            }
        }
    }

    /// Why it failed, as the client was told.
    public struct Failure: Hashable, Sendable, Codable {
        /// GD2Error's code.
        public var code: String
        public var message: String
        public var fields: [String: String]

        public init(code: String, message: String, fields: [String: String] = [:]) {
            self.code = code
            self.message = message
            self.fields = fields
        }
    }

    /// The progress of a job that tracks the volume task or feature workflow named by its
    /// operation.
    public struct FollowedTask: Hashable, Sendable, Codable {
        public var volume: VolumeID?
        /// For a workflow: its subject, and its initial number of parts.
        public var subject: String?
        public var parts: Int?
        public var percent = 0
        public var text = "started"

        public init(volume: VolumeID) { self.volume = volume }
        public init(subject: String, parts: Int) { (self.subject, self.parts) = (subject, parts) }
    }

    public var schema: Int
    public var id: JobID
    /// `create-volume`, `start-volume` and so on. It is text, so that jobs of later versions can be
    /// shown.
    public var operation: String
    /// `volume/<name>`. A workflow's object may also be a node or the cluster.
    public var object: String
    /// The user or address that requested it.
    public var by: String
    /// The node that runs it, and its session there. When the session ends, another node takes
    /// over.
    public var peer: PeerID
    public var owner: IncarnationID
    public var state: State
    /// Whether its change is in the store. A committed job cannot be cancelled.
    public var isCommitted: Bool
    /// Unix time, by the clocks of the nodes that began and ended it.
    public var startedMs: Int64
    public var endedMs: Int64?
    /// The volume, if the job waits for nodes. They must report the job's create revision, which
    /// is also that of the volume's head.
    public var waitsFor: VolumeID?
    public var task: FollowedTask?
    /// The REST path of what it created or changed.
    public var result: String?
    public var error: Failure?

    public init(
        id: JobID, operation: String, object: String, by: String, startedMs: Int64
    ) {
        schema = 1
        self.id = id
        self.operation = operation
        self.object = object
        self.by = by
        peer = PeerID(high: 0, low: 0)
        owner = IncarnationID(high: 0, low: 0)
        state = .running
        isCommitted = false
        self.startedMs = startedMs
    }

    /// Returns a finished copy of the job. `error` is nil on success.
    public func ended(_ state: State, error: Failure? = nil, atMs: Int64) -> JobRecord {
        var job = self
        job.state = state
        job.error = error
        job.endedMs = atMs
        return job
    }

    /// The jobs to remove from the history, oldest first: those that ended more than `ageMs` ago,
    /// and the oldest above `keep`.
    public static func surplus(
        of jobs: [JobRecord], nowMs: Int64, keep: Int, ageMs: Int64
    ) -> [JobID] {
        let ended = jobs.filter(\.state.hasEnded).sorted {
            ($0.endedMs ?? 0, $0.id) < ($1.endedMs ?? 0, $1.id)
        }
        let tooMany = max(0, ended.count - keep)
        let old = ended.prefix { nowMs - ($0.endedMs ?? 0) > ageMs }.count
        return ended.prefix(max(tooMany, old)).map(\.id)
    }
}
