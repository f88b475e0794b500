import Feature
import FeatureModel
import GD2Error
import GlusterModel
import Transaction

/// While its barrier is enabled, a brick does not acknowledge fsync, delete, rename, truncate or
/// synchronous write operations. A client therefore cannot act on a change that is in one brick's
/// copy but missing from another's. The barrier expires after `features.barrier-timeout`.
enum Barrier {
    /// GLUSTERD_BRICK_BARRIER (GlusterFS rpc/rpc-lib/src/protocol-common.h).
    private static let operation: UInt32 = 10

    /// Throws `conflict` if the barrier is already in that state (GlusterFS barrier.c, `notify`).
    static func set(
        _ isUp: Bool, _ brick: Brick, of volume: Volume, _ node: any NodeTools
    ) async throws(GD2Error) {
        _ = try await node.callBrick(
            brick, of: volume, operation: operation,
            input: ["barrier": isUp ? "enable" : "disable"])
    }

    static func raise(
        _ brick: Brick, of volume: Volume, _ node: any NodeTools
    ) async throws(GD2Error) {
        do { try await set(true, brick, of: volume, node) } catch {
            guard error.code == .conflict else { throw error }
            // An existing barrier could expire too early, so restart its timer.
            try? await set(false, brick, of: volume, node)
            try await set(true, brick, of: volume, node)
        }
    }

    static func lift(_ step: Step, _ node: any NodeTools) async {
        guard let volume = await node.volume(step.arguments.volume) else { return }
        for brick in step.arguments.bricks { try? await set(false, brick, of: volume, node) }
    }
}

struct BarrierOn: StepAction {
    let name = StepName.barrierOn

    func run(_ step: Step, on node: any NodeTools) async throws(GD2Error) {
        let volume = try await node.volume(of: step)
        for brick in step.arguments.bricks {
            do { try await Barrier.raise(brick, of: volume, node) } catch {
                throw GD2Error(
                    error.code, "cannot pause writes on brick \(brick.path): \(error.message)"
                )
            }
        }
    }

    func undo(_ step: Step, on node: any NodeTools) async throws(GD2Error) {
        await Barrier.lift(step, node)
    }
}

struct BarrierOff: StepAction {
    let name = StepName.barrierOff

    /// Fails if a barrier ended early because it timed out or the brick restarted. The copies may
    /// then be inconsistent.
    func run(_ step: Step, on node: any NodeTools) async throws(GD2Error) {
        let volume = try await node.volume(of: step)
        var early: [String] = []
        for brick in step.arguments.bricks {
            do { try await Barrier.set(false, brick, of: volume, node) } catch {
                early.append("\(brick.path)")
            }
        }
        guard early.isEmpty else {
            throw GD2Error(
                .unavailable,
                "writes to \(early.joined(separator: ", ")) resumed before the snapshot was "
                    + "complete, so the snapshot could be inconsistent; try again"
            )
        }
    }

    func undo(_ step: Step, on node: any NodeTools) async throws(GD2Error) {
        await Barrier.lift(step, node)
    }
}
