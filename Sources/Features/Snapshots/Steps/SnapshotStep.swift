import Feature
import GD2Error
import GlusterModel
import NIOPosix
import Transaction

/// What the steps of snapshots get.
struct SnapshotStep: Hashable, Sendable, Codable {
    var snapshot: VolumeID
    /// Tells one restore of the snapshot from another.
    var restore: VolumeID?
    /// Of bricks that are not on btrfs, by their index.
    var disks: [Int: BrickDisk]?
    /// The bricks that a restore empties, by index.
    var emptied: [Int: EmptiedBrick.Refill]?
    /// True if a snapshot of one set is restored to a volume that has several.
    var setsRootLayout: Bool?
}

extension StepName {
    static let barrierOn = StepName(rawValue: "snapshot-barrier-on")
    static let takeCopies = StepName(rawValue: "snapshot-take")
    static let barrierOff = StepName(rawValue: "snapshot-barrier-off")
    static let removeCopies = StepName(rawValue: "snapshot-remove")
    static let exchangeBricks = StepName(rawValue: "snapshot-exchange")
    static let dropBricks = StepName(rawValue: "snapshot-drop")
}

extension Step {
    /// For the copies of all its bricks.
    func carryOut(_ work: CopyWork, on node: any NodeTools) async throws(GD2Error) {
        let input = try input(as: SnapshotStep.self)
        for brick in arguments.bricks {
            var copy = brick.copy(of: input.snapshot, on: input.disks?[brick.index], node)
            if let refill = input.emptied?[brick.index] {
                copy = EmptiedBrick(
                    path: "\(brick.path)", volume: arguments.volume, refill: refill, node: node)
            }
            try await copy.carryOut(work)
        }
    }

    func restore() throws(GD2Error) -> VolumeID {
        guard let restore = try input(as: SnapshotStep.self).restore else {
            throw GD2Error(.invalid, "the step \(name.rawValue) does not name its restore")
        }
        return restore
    }
}

/// Runs `body` on a thread that may wait. It has no time limit, since nothing may undo a step that
/// still works.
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
                .unavailable, "volume \(step.arguments.name) is not known here yet: try again")
        }
        return volume
    }
}
