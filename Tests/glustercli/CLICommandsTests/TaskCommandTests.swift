import GD2Error
import RESTAPI
import Testing

@testable import CLICommands

@Suite struct TaskCommandTests {
    private func task(_ state: TaskInfo.State, isRunning: Bool = false) -> TaskInfo {
        var task = TaskInfo(name: "heal", program: "gd2-brickd", summary: "", deadlineSeconds: 60)
        (task.node, task.state, task.isRunning) = ("h1", state, isRunning)
        return task
    }

    @Test(arguments: [
        (TaskInfo.State.failed, false, ErrorCode.internal), (.failed, true, .timedOut),
        (.ok, true, .timedOut), (.stuck, false, .unavailable), (.paused, false, .unavailable),
        (.waiting, false, .unavailable),
    ])
    func onlyAFinishedRunIsASuccess(state: TaskInfo.State, isRunning: Bool, code: ErrorCode) throws
    {
        try TaskRunCommand.requireSuccess([task(.ok)])
        let error = #expect(throws: GD2Error.self) {
            try TaskRunCommand.requireSuccess([task(.ok), task(state, isRunning: isRunning)])
        }
        #expect(error?.code == code)
    }

    @Test func aRunningTaskStillShowsThatItIsStuck() {
        let tasks = [task(.ok, isRunning: true), task(.stuck, isRunning: true)]
        let rows = TaskCommand.table(tasks, isWide: false).split(separator: "\n").dropFirst()
        #expect(rows.map { $0.split(separator: " ")[2] } == ["running", "stuck"])
    }
}
