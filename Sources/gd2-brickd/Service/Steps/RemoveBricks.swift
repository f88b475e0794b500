import Feature
import GD2Error
import GlusterModel
import HostSystem
import Logging
import Transaction

/// Removes the marks of a volume from its bricks, once their processes have ended. The files stay.
/// Bricks that gd2 created keep their marks and go to the trash instead.
struct RemoveBricks: StepAction {
    let name = StepName.removeBricks
    /// Returns when no process of these bricks runs.
    let waitForEnd: @Sendable ([Brick], VolumeID) async throws -> Void
    /// Removes a folder, maybe later.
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
            // A disk that can't be written to doesn't keep a volume from being deleted.
            guard let why = directory.unmark(arguments.volume, remove: remove) else { continue }
            log.warning(
                "deleted brick keeps its mark",
                metadata: [
                    "brick": "\(directory.text)", "volume": "\(arguments.name)", "error": "\(why)",
                ])
        }
        for directory in arguments.directories {
            attempt("sync", directory.text) { try directory.sync() }
        }
        for brick in made { try await trash?.add(brick, of: step.arguments, on: node) }
    }

    /// It runs after the commit, so nobody undoes it.
    func undo(_ step: Step, on node: any NodeTools) async throws(GD2Error) {}
}
