import Feature
import GD2Error
import GlusterModel
import Transaction

/// Checks that a moved brick has arrived, and assigns its new ID. The input is its old ID.
struct FindBrick: StepAction {
    let name = StepName.findBrick
    let marksBricks = true
    let checks: BrickChecks

    func run(_ step: Step, on node: any NodeTools) async throws(GD2Error) {
        let (arguments, old) = (step.arguments, try step.input(as: BrickID.self))
        for brick in arguments.bricks {
            try BrickDirectory(path: brick.path).checkHolds(
                [old, brick.id], of: arguments.volume, arguments.flags)
        }
        try checks.examine(arguments.bricks.map(\.path), arguments.flags, of: arguments.volume)
        // Record the ID now, because a stopped volume's brick may move again before it starts.
        for brick in arguments.bricks { BrickDirectory(path: brick.path).note(brick.id) }
    }

    func undo(_ step: Step, on node: any NodeTools) async throws(GD2Error) {
        let old = try step.input(as: BrickID.self)
        for brick in step.arguments.bricks {
            let directory = BrickDirectory(path: brick.path)
            if directory.noted == brick.id.bytes { directory.note(old) }
        }
    }
}
