import Daemon
import Feature
import GD2Error
import Transaction

/// Marks an empty directory as the replacement for another brick. Its process does not start until
/// the other bricks of its set have recorded that it is empty (``BrickAnnouncer``).
struct PrepareReplacement: StepAction {
    let name = StepName.prepareReplacement
    let marksBricks = true
    let checks: BrickChecks

    func run(_ step: Step, on node: any NodeTools) async throws(GD2Error) {
        let directories = try checks.check(step.arguments)
        for directory in directories { try directory.checkEmpty() }
        for directory in directories {
            try directory.markEmpty(step.arguments.volume)
            try directory.mark(step.arguments.volume)
            FailPoint.pass("brickd-marked")
        }
        for directory in directories { try directory.sync() }
    }

    func undo(_ step: Step, on node: any NodeTools) async throws(GD2Error) {
        step.arguments.undoMarks()
    }
}
