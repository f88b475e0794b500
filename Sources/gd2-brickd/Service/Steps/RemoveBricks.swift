import Feature
import GD2Error
import GlusterModel
import HostSystem
import Logging
import Transaction

/// Removes a volume's xattrs from its bricks once their processes have exited. The files are kept.
/// Bricks that gd2 created keep their xattrs and go to the trash instead.
struct RemoveBricks: StepAction {
    let name = StepName.removeBricks
    /// Returns once the processes of these bricks have exited.
    let waitForEnd: @Sendable ([Brick], VolumeID) async throws -> Void
    /// Removes a directory, possibly in the background.
    let remove: @Sendable (String) -> Void
    let log: Logger
    var trash: BrickTrash?

    func run(_ step: Step, on node: any NodeTools) async throws(GD2Error) {
        var arguments = step.arguments
        do { try await waitForEnd(arguments.bricks, arguments.volume) } catch {
            throw error as? GD2Error ?? GD2Error(.unavailable, "gd2-brickd is stopping")
        }
        let made = arguments.bricks.filter { $0.space != nil }
        arguments.bricks.removeAll { $0.space != nil }
        for directory in arguments.directories {
            // An unwritable disk must not prevent a volume from being deleted.
            guard let why = directory.unmark(arguments.volume, remove: remove) else { continue }
            log.warning(
                "failed to remove the volume ID from a deleted brick",
                metadata: [
                    "brick": "\(directory.text)", "volume": "\(arguments.name)", "error": "\(why)",
                ])
        }
        for directory in arguments.directories {
            attempt("sync", directory.text) { try directory.sync() }
        }
        for brick in made { try await trash?.add(brick, of: step.arguments, on: node) }
    }

    /// The step runs after the commit, so it is never undone.
    func undo(_ step: Step, on node: any NodeTools) async throws(GD2Error) {}
}
