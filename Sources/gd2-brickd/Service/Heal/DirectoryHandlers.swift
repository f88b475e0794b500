import BrickFormat
import Feature
import GD2Error
import GlusterModel
import VolumeData

/// Handles ``DirectoryCalls``.
enum DirectoryHandlers {
    static let all: [NodeHandler] = [
        NodeHandler(DirectoryCalls.pending) { ids, node in await directories(in: ids, node) },
        NodeHandler(DirectoryCalls.metadata) { query, node throws(GD2Error) in
            try await read(query, node)
        },
        NodeHandler(DirectoryCalls.setTimes) { update, node throws(GD2Error) in
            let volume = try await node.knownVolume(update.volume)
            for brick in volume.bricks(of: node.peer) where isID(update.id) {
                guard let times = update.times[brick.index] else { continue }
                await CopyHandlers.onDisk(of: brick.path) {
                    FileNames(brick.path).setAttribute(
                        DirectoryMetadata.timesAttribute, to: times, ofDirectory: update.id)
                }
            }
            return true
        },
    ]

    private static func read(_ query: DirectoryCalls.Query, _ node: any NodeTools)
        async throws(GD2Error)
        -> [Int: [String: DirectoryMetadata]]
    {
        let volume = try await node.knownVolume(query.volume)
        let wanted = query.bricks.intersection(await node.onlineBricks(of: volume))
        var found: [Int: [String: DirectoryMetadata]] = [:]
        for brick in volume.bricks(of: node.peer) where wanted.contains(brick.index) {
            found[brick.index] = await CopyHandlers.onDisk(of: brick.path) {
                var all: [String: DirectoryMetadata] = [:]
                for id in query.ids where isID(id) { all[id] = .read(id, on: brick.path) }
                return all
            }
        }
        return found
    }

    private static func directories(in volumes: [VolumeID], _ node: any NodeTools) async
        -> [VolumeID: [Int: [String]]]
    {
        var found: [VolumeID: [Int: [String]]] = [:]
        let deadline = ContinuousClock.now + HealLimits.notesTime
        for id in volumes {
            guard let volume = await node.volume(id) else { continue }
            for brick in volume.bricks(of: node.peer) {
                let ids = await CopyHandlers.onDisk(of: brick.path) {
                    directories(on: brick.path, until: deadline)
                }
                if let ids, !ids.isEmpty { found[id, default: [:]][brick.index] = ids }
            }
        }
        return found
    }

    private static func directories(on brick: BrickPath, until deadline: ContinuousClock.Instant)
        -> [String]
    {
        let names = FileNames(brick)
        var found: [String] = []
        // The doctor reports an unreadable index.
        _ = HealIndex(brick).scan { id in
            if names.isDirectory(id) { found.append(id) }
            return ContinuousClock.now < deadline
        }
        return Array(found.shuffled().prefix(HealLimits.directoriesAtOnce))
    }

    private static func isID(_ text: String) -> Bool { VolumeID(text) != nil }
}
