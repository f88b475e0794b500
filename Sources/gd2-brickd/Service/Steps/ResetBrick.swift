import Daemon
import Feature
import GD2Error
import GlusterModel
import HostSystem
import Transaction

/// Prepares a brick directory that was wiped or is on a new disk, so that the other bricks of its
/// set can heal it. A brick that still has its files is left unchanged, unless it was reverted.
struct ResetBrick: StepAction {
    let name = StepName.resetBrick
    let marksBricks = true
    let checks: BrickChecks
    /// Returns once the processes of these bricks have exited.
    let waitForEnd: @Sendable ([Brick], VolumeID) async throws -> Void

    func run(_ step: Step, on node: any NodeTools) async throws(GD2Error) {
        var arguments = step.arguments
        do { try await waitForEnd(arguments.bricks, arguments.volume) } catch {
            throw error as? GD2Error ?? GD2Error(.unavailable, "gd2-brickd is stopping")
        }
        for directory in arguments.directories {
            if directory.isHeld {
                try directory.setFilesAside(of: arguments.volume, releases: true)
                continue
            }
            if directory.hasOldFiles, directory.isEmptyReplacement(of: arguments.volume) {
                continue
            }
            if try directory.hasFiles(of: arguments.volume) { continue }
            // An unused brick still has its xattrs, which proves that its disk is mounted.
            if !directory.clearIfUnused(arguments.volume) {
                try directory.checkMounted(arguments.flags)
            }
            // The brick's own volume ID may have survived the wipe.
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
            // Unmarking a reverted brick would delete the files that were set aside.
            if directory.isHeld || directory.hasOldFiles { continue }
            directory.undoMark(volume)
            attempt("sync", directory.text) { try directory.sync() }
        }
    }
}
