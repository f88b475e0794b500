import Feature
import GD2Error
import GlusterModel
import Transaction

struct TakeCopies: StepAction {
    let name = StepName.takeCopies

    func run(_ step: Step, on node: any NodeTools) async throws(GD2Error) {
        try await step.carryOut(.take, on: node)
    }

    /// Clients wait, so the barrier goes first.
    func undo(_ step: Step, on node: any NodeTools) async throws(GD2Error) {
        await Barrier.lift(step, node)
        try await step.carryOut(.remove, on: node)
    }
}

struct RemoveCopies: StepAction {
    let name = StepName.removeCopies

    func run(_ step: Step, on node: any NodeTools) async throws(GD2Error) {
        try await step.carryOut(.remove, on: node)
    }

    /// It runs after the commit only.
    func undo(_ step: Step, on node: any NodeTools) async throws(GD2Error) {}
}

/// Puts copies in the places of bricks.
struct ExchangeBricks: StepAction {
    let name = StepName.exchangeBricks

    func run(_ step: Step, on node: any NodeTools) async throws(GD2Error) {
        let online = await node.onlineBricks(of: try await node.volume(of: step))
        for brick in step.arguments.bricks where online.contains(brick.index) {
            throw GD2Error(.unavailable, "brick \(brick.path) still runs: try again")
        }
        try await step.carryOut(.exchange(restore: step.restore()), on: node)
        // glusterd gives the copies an id of their own.
        let marks = CloneMarks(volume: step.arguments.volume, former: "", own: "")
        let disks = try step.input(as: SnapshotStep.self).disks
        for brick in step.arguments.bricks where disks?[brick.index]?.copy != nil {
            try await onDisk { () throws(GD2Error) in try marks.put(on: "\(brick.path)") }
        }
    }

    func undo(_ step: Step, on node: any NodeTools) async throws(GD2Error) {
        try await step.carryOut(.exchangeBack(restore: step.restore()), on: node)
    }
}

/// Removes what was in the places of restored bricks.
struct DropBricks: StepAction {
    let name = StepName.dropBricks

    func run(_ step: Step, on node: any NodeTools) async throws(GD2Error) {
        try await step.carryOut(.drop(restore: step.restore()), on: node)
    }

    /// It runs after the commit only.
    func undo(_ step: Step, on node: any NodeTools) async throws(GD2Error) {}
}
