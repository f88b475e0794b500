/// A background task on one node.
public struct TaskInfo: Hashable, Sendable, Codable {
    /// State of a background task. `waiting`: it has not run since its daemon started. `stuck`: a
    /// run has exceeded its deadline. `paused`: its last run was skipped.
    public enum State: String, Hashable, Sendable, Codable, CaseIterable {
        case waiting
        case ok, failed, stuck, paused
    }

    /// Name of the task.
    public var name: String
    /// Name of the node.
    public var node = ""
    /// The daemon that runs the task.
    public var program: String
    /// What the task does.
    public var summary: String
    /// State of the task.
    public var state = State.waiting
    /// True while a run is queued or in progress, unless that run is stuck.
    public var isRunning = false
    /// Seconds between runs. Absent for a task that runs when the store changes.
    public var periodSeconds: Int64?
    /// A run that takes longer than this many seconds is reported as stuck.
    public var deadlineSeconds: Int64
    /// When the last run ended (RFC 3339, UTC). Absent if the task has not run yet.
    public var lastRun: String?
    /// Duration of the last run in milliseconds. For a per-volume task, that of the slowest volume.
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

/// The background tasks of one or more nodes.
public struct TaskList: Hashable, Sendable, Codable {
    /// One entry for each task on each node.
    public var tasks: [TaskInfo]
    /// Nodes whose tasks could not all be listed.
    public var missing: [MissingNode]

    public init(tasks: [TaskInfo], missing: [MissingNode]) {
        self.tasks = tasks
        self.missing = missing
    }
}
