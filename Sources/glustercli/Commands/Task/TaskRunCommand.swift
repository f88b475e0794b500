import ArgumentParser
import CLIClient
import GD2Error
import RESTAPI

struct TaskRunCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "run",
        abstract: "Run a background task now, and wait up to 40 seconds for it to finish.",
        discussion: """
            Example:
              glustercli task run device-mounts --node h2
            The task only does work that is already due. Work that is scheduled for later does \
            not start early.
            The exit status is 1 if the task fails. It is 7 if the task is paused, stuck or still \
            running, or if a node is unreachable.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Option(
        help: ArgumentHelp("Run the task only on this node.", valueName: "name"), completion: .peers
    )
    var node: String?
    @Argument(help: "The task to run, as shown by glustercli task list.") var task: String

    func validate() throws {
        guard !task.isEmpty, task.utf8.allSatisfy({ $0.isDigitOrLetter || $0 == UInt8(ascii: "-") })
        else { throw ValidationError("invalid task name \"\(task)\"; see glustercli task list") }
    }

    func run() async throws {
        try await running {
            let request = try API.taskRun(task).query("node", node)
            if change.dryRun { return try await common.plan(request) }
            let list = try await common.changeCluster(request).value
            try render(list, as: common.output, names: Set(list.tasks.map(\.name)).sorted()) {
                TaskCommand.table(list.tasks, isWide: common.isWide)
            }
            try Self.requireSuccess(list.tasks)
            try TaskCommand.requireAllNodes(list, to: "run task \(task)")
        }
    }

    static func requireSuccess(_ tasks: [TaskInfo]) throws(GD2Error) {
        for task in tasks {
            let message = task.message ?? ""
            switch task.state {
            case .stuck, .paused:
                throw GD2Error(
                    .unavailable,
                    "task \(task.name) is \(task.state.rawValue) on \(task.node): \(message)")
            case _ where task.isRunning:
                throw GD2Error(
                    .timedOut,
                    "task \(task.name) is still running on \(task.node); see glustercli task list")
            case .waiting:
                throw GD2Error(
                    .unavailable,
                    "\(task.program) restarted on \(task.node) before the task finished; try again")
            case .failed:
                throw GD2Error(.internal, "task \(task.name) failed on \(task.node): \(message)")
            case .ok: break
            }
        }
    }
}
