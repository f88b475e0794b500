import Daemon
import Feature
import FeatureModel
import GD2Error
import GlusterModel
import Transaction

/// Checks directories and marks them as bricks of a volume.
struct PrepareBricks: StepAction {
    let name = StepName.prepareBricks
    let marksBricks = true
    let checks: BrickChecks

    func run(_ step: Step, on node: any NodeTools) async throws(GD2Error) {
        let directories = try checks.check(step.arguments)
        for directory in directories where step.input == SalvageCalls.unsharded {
            guard try directory.hasShards() else { continue }
            throw directory.refusal(
                .conflict,
                "\(directory.text) contains shards, so large files would appear truncated; try "
                    + "again, or create the volume with the option features.shard=on")
        }
        for directory in directories {
            try directory.mark(step.arguments.volume)
            FailPoint.pass("brickd-marked")
        }
        for directory in directories { try directory.sync() }
    }

    func undo(_ step: Step, on node: any NodeTools) async throws(GD2Error) {
        step.arguments.undoMarks()
    }
}
