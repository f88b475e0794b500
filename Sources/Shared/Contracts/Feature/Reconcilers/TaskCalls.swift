public import RESTAPI

/// Calls that list and start a node's background tasks. gd2-brickd handles them, and includes the
/// tasks of the local gd2-rest.
public enum TaskCalls {
    public static let list = NodeQuery<TaskFilter, NodeTasks>("tasks.list")
    public static let run = NodeAction<TaskFilter, NodeTasks>("tasks.run")
    /// The method on gd2-rest's tasks socket. It takes a ``Request`` and returns `[TaskInfo]`.
    public static let method = "gd2.rest.v1.Tasks/List"

    public struct Request: Sendable, Codable {
        public var filter: TaskFilter
        public var starts: Bool

        public init(_ filter: TaskFilter, starts: Bool) {
            self.filter = filter
            self.starts = starts
        }
    }
}

public struct TaskFilter: Sendable, Codable {
    public var name: String?
    public var onlyStuck: Bool

    public init(name: String? = nil, onlyStuck: Bool = false) {
        self.name = name
        self.onlyStuck = onlyStuck
    }
}

public struct NodeTasks: Sendable, Codable {
    public var tasks: [TaskInfo]
    /// The reason gd2-rest's tasks could not be listed, or nil on success.
    public var problem: String?

    public init(_ tasks: [TaskInfo], problem: String? = nil) {
        self.tasks = tasks
        self.problem = problem
    }
}
