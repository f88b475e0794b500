import Feature
import FeatureModel
import GD2Error
import GlusterModel
import Transaction

struct CreateImage: StepAction {
    let name = StepName.createImage

    func run(_ step: Step, on node: any NodeTools) async throws(GD2Error) {
        try await ImageFile(step, goal: .present).settle(on: node)
    }

    func undo(_ step: Step, on node: any NodeTools) async throws(GD2Error) {
        // Ignore errors, because an undo is retried until it succeeds and keeps the volume locked.
        // A leftover draft is replaced by the next image of the same name.
        try? await ImageFile(step, goal: .noDraft).settle(on: node)
    }
}

struct DeleteImage: StepAction {
    let name = StepName.deleteImage

    func run(_ step: Step, on node: any NodeTools) async throws(GD2Error) {
        try await ImageFile(step, goal: .absent).settle(on: node)
    }

    /// The record stays, so the deletion can be repeated.
    func undo(_ step: Step, on node: any NodeTools) async throws(GD2Error) {}
}
