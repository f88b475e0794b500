/// A background task on one node.
public struct TaskInfo: Hashable, Sendable, Codable {
    public enum State: String, Hashable, Sendable, Codable, CaseIterable {
        /// The task has not run since its daemon started.
        case waiting
        case ok, failed, stuck, paused
    }

    public var name: String
    public var node = ""
    /// The daemon that runs the task.
    public var program: String
    public var summary: String
    public var state = State.waiting
    /// True while a run is queued or in progress, unless that run is stuck.
    public var isRunning = false
    /// Nil for a task that runs after the store changes.
    public var periodSeconds: Int64?
    /// A run that takes longer than this is reported as stuck.
    public var deadlineSeconds: Int64
    /// When the last run ended.
    public var lastRun: String?
    /// If the task runs separately for each volume, this is the duration of the slowest run.
    public var durationMs: Int64?
    /// Why the task has failed, is stuck or is paused.
    public var message: String?

    public init(name: String, program: String, summary: String, deadlineSeconds: Int64) {
        self.name = name
        self.program = program
        self.summary = summary
        self.deadlineSeconds = deadlineSeconds
    }

    enum CodingKeys: String, CodingKey {
        case name, node, program, summary, state, message
        case isRunning = "running"
        case periodSeconds = "period-seconds"
        case deadlineSeconds = "deadline-seconds"
        case lastRun = "last-run"
        case durationMs = "duration-ms"
    }
}

/// `GET /v1/tasks`.
public struct TaskList: Hashable, Sendable, Codable {
    public var tasks: [TaskInfo]
    /// The nodes whose tasks could not all be listed.
    public var missing: [MissingNode]

    public init(tasks: [TaskInfo], missing: [MissingNode]) {
        self.tasks = tasks
        self.missing = missing
    }
}
