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
        // An undo is repeated until it succeeds, and the volume stays locked meanwhile. So a draft
        // is rather left: the next image of its name replaces it.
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
