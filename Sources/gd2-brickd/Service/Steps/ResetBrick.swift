import Daemon
import Feature
import GD2Error
import GlusterModel
import HostSystem
import Transaction

/// Makes a brick's directory, which was wiped or is on another disk, fit to be filled by the other
/// bricks of its set. One that has its files still is left alone.
struct ResetBrick: StepAction {
    let name = StepName.resetBrick
    let marksBricks = true
    let checks: BrickChecks
    /// Returns when no process of these bricks runs.
    let waitForEnd: @Sendable ([Brick], VolumeID) async throws -> Void

    func run(_ step: Step, on node: any NodeTools) async throws(GD2Error) {
        var arguments = step.arguments
        do { try await waitForEnd(arguments.bricks, arguments.volume) } catch {
            throw error as? GD2Error ?? GD2Error(.unavailable, "gd2-brickd is stopping")
        }
        for directory in arguments.directories {
            if try directory.hasFiles(of: arguments.volume) { continue }
            // Such a brick still has its marks, so its disk is mounted.
            if !directory.clearIfUnused(arguments.volume) {
                try directory.checkMounted(arguments.flags)
            }
            // Its own mark may be all that was not wiped.
            arguments.flags.reuseBricks = true
            var own = arguments
            own.bricks = arguments.bricks.filter { $0.path == directory.path }
            _ = try checks.check(own)
            try directory.checkEmpty()
            try directory.markEmpty(arguments.volume)
            try directory.mark(arguments.volume)
            FailPoint.pass("brickd-marked")
            try directory.sync()
        }
    }

    /// A brick with files was not changed.
    func undo(_ step: Step, on node: any NodeTools) async throws(GD2Error) {
        let volume = step.arguments.volume
        for directory in step.arguments.directories where directory.isEmptyReplacement(of: volume) {
            directory.undoMark(volume)
            attempt("sync", directory.text) { try directory.sync() }
        }
    }
}
