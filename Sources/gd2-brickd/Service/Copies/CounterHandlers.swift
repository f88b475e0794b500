import Feature
import FeatureModel
import GD2Error
import GlusterModel
import VolumeData

/// Handles ``CounterCalls``.
struct CounterHandlers: Sendable {
    let supervisor: Supervisor

    var all: [NodeHandler] {
        [
            NodeHandler(CounterCalls.read) { _, node in await Self.counters(on: node) },
            NodeHandler(CounterCalls.advance) { changes, node in
                await Self.advance(changes, on: node)
            },
            NodeHandler(CounterCalls.setAside) { change, node throws(GD2Error) in
                try await setAside(change, on: node)
            },
        ]
    }

    private static func counters(on node: any NodeTools) async -> [BrickID: BrickCounter] {
        var found: [BrickID: BrickCounter] = [:]
        for volume in await node.startedVolumes() where volume.head.snapshot == nil {
            for brick in volume.bricks(of: node.peer) where volume.isUp(brick) {
                let counter = await CopyHandlers.onDisk(of: brick.path) { () -> BrickCounter? in
                    BrickDirectory(path: brick.path).counter(of: brick.id, in: volume.id)
                }
                if let counter { found[brick.id] = counter }
            }
        }
        return found
    }

    /// A full or failed disk keeps its old counter, and has its own finding.
    private static func advance(_ changes: [CounterCalls.Change], on node: any NodeTools) async
        -> [BrickID: Int]
    {
        var synced: [BrickID: Int] = [:]
        for change in changes {
            do throws(GD2Error) {
                let brick = try await Self.brick(of: change, on: node)
                try await write(to: brick) { try $0.setCounter(change) }
                synced[change.brick] = change.next
            } catch { continue }
        }
        return synced
    }

    private func setAside(_ change: CounterCalls.Change, on node: any NodeTools)
        async throws(GD2Error) -> Bool
    {
        let brick = try await Self.brick(of: change, on: node)
        try await Self.write(to: brick) { try $0.setCounter(change, holds: true) }
        let role = ProcessRole.brick(change.volume, index: brick.index)
        if await supervisor.slots[role]?.machine.isDown == false { await supervisor.restart(role) }
        do { try await supervisor.waitForEnd(of: [brick], in: change.volume) } catch {
            throw GD2Error(.unavailable, "its process has not stopped yet")
        }
        try await Self.write(to: brick) { try $0.setFilesAside(of: change.volume, releases: false) }
        let hasSpace = await CopyHandlers.onDisk(of: brick.path) { () -> Bool in
            guard BrickDirectory(path: brick.path).hasOldFiles else { return true }
            guard let space = DiskReading(spaceOf: brick).space else { return false }
            // The heal needs about as much space again, and the volume may have grown.
            return space.usedBytes <= space.freeBytes / 2
        }
        return hasSpace == true
    }

    private static func brick(of change: CounterCalls.Change, on node: any NodeTools)
        async throws(GD2Error) -> Brick
    {
        let volume = try await node.knownVolume(change.volume)
        let brick = volume.bricks(of: node.peer).first { $0.id == change.brick }
        guard let brick, volume.isUp(brick) else {
            throw GD2Error(.conflict, "the brick was stopped or removed")
        }
        return brick
    }

    private static func write(
        to brick: Brick, _ body: @escaping @Sendable (BrickDirectory) throws -> Void
    ) async throws(GD2Error) {
        let result = await CopyHandlers.onDisk(of: brick.path) {
            Result<Void, any Error> { try body(BrickDirectory(path: brick.path)) }
        }
        guard let result else { throw GD2Error(.unavailable, "its disk is not responding") }
        if case .failure(let error) = result {
            throw error as? GD2Error ?? GD2Error(.unavailable, "\(error)")
        }
    }
}
