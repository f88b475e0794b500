import Feature
import FeatureModel
import GD2Error
import GlusterModel
import NIOPosix
import Transaction

extension Step {
    /// Runs `work` on the copy of each of the step's bricks.
    func execute(_ work: CopyWork, on node: any NodeTools) async throws(GD2Error) {
        let input = try input(as: SnapshotStep.self)
        for brick in arguments.bricks {
            var copy = brick.copy(of: input.snapshot, on: input.disks?[brick.index], node)
            if let refill = input.emptied?[brick.index] {
                copy = EmptiedBrick(
                    path: "\(brick.path)", volume: arguments.volume, refill: refill, node: node)
            }
            try await copy.execute(work)
        }
    }

    func restoreID() throws(GD2Error) -> VolumeID {
        guard let restore = try input(as: SnapshotStep.self).restore else {
            throw GD2Error(
                .invalid,
                "internal error: job step \(name.rawValue) is missing its snapshot restore ID")
        }
        return restore
    }
}

/// Runs `body` on a thread that may block. There is no timeout, because a step must not be undone
/// while it is still running.
func onDisk<Value: Sendable>(
    _ body: @escaping @Sendable () throws(GD2Error) -> Value
) async throws(GD2Error) -> Value {
    do { return try await NIOThreadPool.singleton.runIfActive { try body() } } catch {
        throw error as? GD2Error ?? GD2Error(.unavailable, "gd2-brickd is stopping")
    }
}

extension NodeTools {
    func volume(of step: Step) async throws(GD2Error) -> Volume {
        guard let volume = await volume(step.arguments.volume) else {
            throw GD2Error(
                .unavailable,
                "this node has not received the configuration of volume \(step.arguments.name) "
                    + "yet; "
                    + "try again")
        }
        return volume
    }
}
