import Feature
import FeatureModel
import GD2Error
import Glibc
import GlusterModel
import HostSystem
import Transaction

struct TakeCopies: StepAction {
    let name = StepName.takeCopies

    func run(_ step: Step, on node: any NodeTools) async throws(GD2Error) {
        try await step.execute(.take, on: node)
    }

    /// Disables the barrier first, because clients are blocked on it.
    func undo(_ step: Step, on node: any NodeTools) async throws(GD2Error) {
        await Barrier.lift(step, node)
        try await step.execute(.remove, on: node)
    }
}

struct RemoveCopies: StepAction {
    let name = StepName.removeCopies

    func run(_ step: Step, on node: any NodeTools) async throws(GD2Error) {
        try await step.execute(.remove, on: node)
    }

    /// Nothing to undo, because this step runs only after the commit.
    func undo(_ step: Step, on node: any NodeTools) async throws(GD2Error) {}
}

/// Replaces bricks with their snapshot copies.
struct ExchangeBricks: StepAction {
    let name = StepName.exchangeBricks

    func run(_ step: Step, on node: any NodeTools) async throws(GD2Error) {
        let online = await node.onlineBricks(of: try await node.volume(of: step))
        for brick in step.arguments.bricks where online.contains(brick.index) {
            throw GD2Error(.unavailable, "brick \(brick.path) is still running; try again")
        }
        try await step.execute(.exchange(restore: step.restoreID()), on: node)
        // Copies that glusterd created have their own volume ID, which must be replaced.
        let marks = CloneXattrs(volume: step.arguments.volume, former: "", own: "")
        let input = try step.input(as: SnapshotStep.self)
        for brick in step.arguments.bricks where input.emptied?[brick.index] == nil {
            try await onDisk { () throws(GD2Error) in
                if input.disks?[brick.index]?.copy != nil { try marks.put(on: "\(brick.path)") }
                try Self.removeCounter(of: brick.path)
                if input.setsRootLayout == true { try Self.setLayout(on: "\(brick.path)") }
            }
        }
    }

    /// With the snapshot's counter, the brick would look as if it had been reverted by accident.
    private static func removeCounter(of brick: BrickPath) throws(GD2Error) {
        let descriptor = open("\(brick)/.glusterfs", O_RDONLY | O_DIRECTORY | O_CLOEXEC)
        if descriptor < 0, errno == ENOENT { return }
        defer { if descriptor >= 0 { close(descriptor) } }
        guard descriptor >= 0,
            Xattrs(descriptor: descriptor).remove(BrickPath.counterAttribute) || errno == ENODATA,
            fsync(descriptor) == 0
        else {
            let cause = String(cString: strerror(errno))
            throw GD2Error(.unavailable, "cannot write to \(brick): \(cause)")
        }
    }

    /// Gives the root the whole hash range, as `RootLayout` does before `add-brick`. Without a
    /// layout, DHT hides directories once there is a second set.
    private static func setLayout(on root: String) throws(GD2Error) {
        let range: [UInt8] = [0, 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, 0, 255, 255, 255, 255]
        let descriptor = open(root, O_RDONLY | O_DIRECTORY | O_CLOEXEC)
        defer { if descriptor >= 0 { close(descriptor) } }
        guard descriptor >= 0,
            Xattrs(descriptor: descriptor).set("trusted.glusterfs.dht", to: range),
            fsync(descriptor) == 0
        else {
            let cause = String(cString: strerror(errno))
            throw GD2Error(.unavailable, "cannot write to \(root): \(cause)")
        }
    }

    func undo(_ step: Step, on node: any NodeTools) async throws(GD2Error) {
        try await step.execute(.exchangeBack(restore: step.restoreID()), on: node)
    }
}

/// Removes the old bricks that a restore has replaced.
struct DropBricks: StepAction {
    let name = StepName.dropBricks

    func run(_ step: Step, on node: any NodeTools) async throws(GD2Error) {
        try await step.execute(.drop(restore: step.restoreID()), on: node)
    }

    /// Nothing to undo, because this step runs only after the commit.
    func undo(_ step: Step, on node: any NodeTools) async throws(GD2Error) {}
}
