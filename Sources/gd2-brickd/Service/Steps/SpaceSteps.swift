import Feature
import GD2Error
import GlusterModel
import Transaction

/// Wraps a step that prepares bricks, and first allocates the storage of provisioned bricks.
struct WithSpaces: StepAction {
    let action: any StepAction
    let trash: BrickTrash

    var name: StepName { action.name }
    var marksBricks: Bool { action.marksBricks }

    func run(_ step: Step, on node: any NodeTools) async throws(GD2Error) {
        for brick in step.arguments.bricks where brick.space != nil {
            await trash.reclaimSpace(for: brick, on: node)
            try await trash.storage.make(brick, step.input, on: node)
        }
        try await action.run(step, on: node)
    }

    func undo(_ step: Step, on node: any NodeTools) async throws(GD2Error) {
        // Skip bricks that have run. Only a committed change starts a brick, so an undo for such a
        // brick must come from a restored store.
        var step = step
        step.arguments.bricks.removeAll { BrickDirectory(path: $0.path).noted == $0.id.bytes }
        try await action.undo(step, on: node)
        for brick in step.arguments.bricks where brick.space != nil {
            try await trash.storage.remove(brick, on: node)
        }
    }
}

struct GrowBricks: StepAction {
    let name = StepName.growBricks
    let storage: any BrickStorage

    func run(_ step: Step, on node: any NodeTools) async throws(GD2Error) {
        for brick in step.arguments.bricks { try await storage.grow(brick, on: node) }
    }

    /// It runs after the commit, since XFS cannot shrink.
    func undo(_ step: Step, on node: any NodeTools) async throws(GD2Error) {}
}
