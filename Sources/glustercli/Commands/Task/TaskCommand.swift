import ArgumentParser
import CLIClient
import GD2Error
import RESTAPI

struct TaskCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "task", abstract: "List and run background tasks.",
        discussion: """
            Example:
              glustercli task list
              glustercli task run scheduled-snapshots
            For long-running changes such as a rebalance, see glustercli job.
            """,
        subcommands: [TaskListCommand.self, TaskRunCommand.self])

    static func table(_ tasks: [TaskInfo], isWide: Bool) -> String {
        guard !tasks.isEmpty else { return "" }
        let rows = tasks.map { task -> [String] in
            let isPlain = task.state == .ok || task.state == .waiting
            let state = task.isRunning && isPlain ? "running" : task.state.rawValue
            let duration = task.durationMs.map {
                $0 < 10_000 ? "\($0) ms" : TimeText.short($0 / 1_000)
            }
            return [
                task.node, task.name, state, task.lastRun ?? "-", duration ?? "-",
                task.message ?? "-",
            ]
        }
        let details = tasks.map { task -> [String] in
            [task.program, task.periodSeconds.map(TimeText.short) ?? "on change", task.summary]
        }
        return Table(
            headers: ["NODE", "TASK", "STATE", "LAST RUN", "DURATION", "MESSAGE"], rows: rows
        )
        .widened(if: isWide, ["PROGRAM", "PERIOD", "PURPOSE"], details).text
    }

    /// `action` completes "cannot ... on NODE".
    static func requireAllNodes(_ list: TaskList, to action: String) throws(GD2Error) {
        guard let first = list.missing.first else { return }
        let more = list.missing.count - 1
        throw GD2Error(
            .unavailable,
            "cannot \(action) on \(first.name)"
                + (more > 0 ? " and \(more) other \(more == 1 ? "node" : "nodes")" : "")
                + ": \(first.message)")
    }
}
