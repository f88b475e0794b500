import Feature
import FeatureModel
import GD2Error
import GlusterModel
import Transaction

/// Creates a new volume's bricks from the copies of a snapshot.
struct CloneBricks: StepAction {
    let name = StepName.cloneBricks
    let marksBricks = true

    func run(_ step: Step, on node: any NodeTools) async throws(GD2Error) {
        let input = try step.input(as: CloneStep.self)
        for brick in step.arguments.bricks where input.missing?.contains(brick.index) != true {
            guard let copy = input.copies[brick.index] else {
                throw GD2Error(
                    .invalid,
                    "cannot create brick \(brick.path): the request does not specify "
                        + "which snapshot brick to clone")
            }
            let marks = CloneXattrs(
                volume: step.arguments.volume, former: "\(input.former)",
                own: "\(step.arguments.name)")
            do {
                if let disk = CloneDisk(of: brick.path) {
                    try await disk.make(from: copy, node)
                    try await onDisk { () throws(GD2Error) in try marks.put(on: "\(brick.path)") }
                } else if let dataset = CloneDataset(of: brick.path) {
                    try await dataset.make(from: copy, node)
                    try await onDisk { () throws(GD2Error) in try marks.put(on: "\(brick.path)") }
                } else {
                    let clone = CloneSubvolume("\(brick.path)", of: step.arguments.volume)
                    try await onDisk { () throws(GD2Error) in try clone.make(from: copy, marks) }
                }
            } catch { throw GD2Error(error.code, "brick \(brick.path): \(error.message)") }
        }
    }

    func undo(_ step: Step, on node: any NodeTools) async throws(GD2Error) {
        for brick in step.arguments.bricks {
            if let disk = CloneDisk(of: brick.path) {
                try await disk.remove(node)
            } else if let dataset = CloneDataset(of: brick.path) {
                try await dataset.remove(node)
            } else {
                let clone = CloneSubvolume("\(brick.path)", of: step.arguments.volume)
                try await onDisk { () throws(GD2Error) in try clone.remove() }
            }
        }
    }
}

/// Removes the bricks that served a snapshot.
struct DropClone: StepAction {
    let name = StepName.dropClone

    func run(_ step: Step, on node: any NodeTools) async throws(GD2Error) {
        try await CloneBricks().undo(step, on: node)
    }

    /// Nothing to undo, because this step runs only after the commit.
    func undo(_ step: Step, on node: any NodeTools) async throws(GD2Error) {}
}
