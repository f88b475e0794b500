import ArgumentParser
import CLIClient
import RESTAPI

struct TaskListCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "list",
        abstract: "List background tasks with their last run time, duration and any error.",
        discussion: """
            Example:
              glustercli task list
              glustercli task list --node h2 -o wide
            With -o wide, the list includes each task's purpose. The exit status is 7 if a node is \
            unreachable.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var watch: WatchOption
    @Option(
        help: ArgumentHelp("List only this node's tasks.", valueName: "name"), completion: .peers)
    var node: String?
    @Argument(help: "List only this task.") var task: String?

    func run() async throws {
        try await watch.running(common) {
            let request = API.taskList().query("name", task).query("node", node)
            let list = try await common.client.get(request)
            try render(list, as: common.output, names: Set(list.tasks.map(\.name)).sorted()) {
                TaskCommand.table(list.tasks, isWide: common.isWide)
            }
            try TaskCommand.requireAllNodes(list, to: "list all tasks")
        }
    }
}
