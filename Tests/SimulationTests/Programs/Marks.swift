import Feature
import GD2Error
import GlusterModel
import StoreMirror
import Transaction

@testable import BrickService

/// `PrepareBricks` on a simulated disk.
struct MarkBricks: StepAction {
    let name = StepName.prepareBricks
    let world: World
    let node: Node
    let cluster: ClusterReader
    var marksBricks: Bool { !world.mutations.contains(.noRivals) }

    func run(_ step: Step, on _: any NodeTools) async throws(GD2Error) {
        let volume = step.arguments.volume
        let taken = cluster.current.volumes.values.filter { $0.id != volume }.flatMap {
            $0.bricks(of: node.peer).map(\.path)
        }
        for path in step.arguments.bricks.map(\.path) {
            var mark = node.disk.marks[path] ?? Disk.Mark()
            guard !taken.contains(path),
                step.arguments.flags.reuseBricks || [nil, volume].contains(mark.volume)
            else {
                throw GD2Error(.conflict, "\(path) is in use")
            }
            if mark.volume != volume {
                mark = Disk.Mark(volume: volume, previous: mark.volume ?? mark.previous)
            }
            world.set(mark, at: path, of: node)
        }
    }

    func undo(_ step: Step, on _: any NodeTools) async throws(GD2Error) {
        for path in step.arguments.bricks.map(\.path)
        where node.disk.marks[path]?.volume == step.arguments.volume {
            world.set(
                node.disk.marks[path]?.previous.map { Disk.Mark(volume: $0) }, at: path, of: node)
        }
    }
}

/// `RemoveBricks` on a simulated disk.
struct UnmarkBricks: StepAction {
    let name = StepName.removeBricks
    let world: World
    let node: Node
    let supervisor: Supervisor

    func run(_ step: Step, on _: any NodeTools) async throws(GD2Error) {
        let (volume, bricks) = (step.arguments.volume, step.arguments.bricks)
        if !world.mutations.contains(.processesIgnored) {
            do { try await supervisor.waitForEnd(of: bricks, in: volume) } catch {
                throw GD2Error(.conflict, "\(error)")
            }
        }
        for path in bricks.map(\.path) where node.disk.marks[path]?.volume == volume {
            if let process = node.bricks.running(at: path) {
                world.history.violated(
                    "the mark of \(path) went from under process \(process.pid) of "
                        + "\(process.volume)"
                )
            }
            world.set(nil, at: path, of: node)
        }
    }

    func undo(_ step: Step, on _: any NodeTools) async throws(GD2Error) {}
}

extension World {
    fileprivate func set(_ mark: Disk.Mark?, at path: BrickPath, of node: Node) {
        trace("node \(node.index) \(path): \(mark.map { "\($0)" } ?? "no mark")")
        node.disk.marks[path] = mark
        if !mutations.contains(.unsyncedMarks) { node.disk.sync(path) }
    }
}
