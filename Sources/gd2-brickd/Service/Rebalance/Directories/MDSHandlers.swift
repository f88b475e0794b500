import Feature
import GD2Error
import Glibc
import GlusterModel
import HostSystem
import VolumeData

/// Handles the ``MDSCalls`` that survey and mark existing directories.
enum MDSHandlers {
    private struct Marking: Sendable, Codable {
        var volume: MountedVolume
        var brick: BrickPath
        var ids: [String]
    }

    private static let onMount = MountCall<Marking, Bool>("layout.mark-on-mount")

    static let all = [
        NodeHandler(MDSCalls.survey) { start, node throws(GD2Error) in
            let volume = try await current(start.volume, start.generation, node)
            return await survey(volume, from: start.bucket, on: node.peer)
        },
        NodeHandler(MDSCalls.mark) { wanted, node throws(GD2Error) in
            try await mark(wanted, node)
            return true
        },
        NodeHandler(MDSCalls.markMounted) { wanted, node throws(GD2Error) in
            try await markMounted(wanted, node)
            return true
        },
    ]

    static let work = MountedWork(onMount) { marking, path throws(GD2Error) in
        try marking.volume.use(at: path) { root in
            let brick = try BrickDirectories(marking.brick)
            for id in marking.ids {
                // With several sets, DHT rejects these attributes, but a lookup sets the mark.
                // With one set, `NewDirectories` marks `.shard`.
                guard let local = try brick.directory(id),
                    marking.volume.sets > 1 || !local.holdsShards,
                    let directory = try root.directory(at: local.names), marking.volume.sets == 1
                else { continue }
                do {
                    try directory.markAsMDS(mode: .createOrReplace)
                    try setWholeRange(of: directory, unlessOn: local.file)
                } catch let error as FileError where error.isGone {}
            }
            return true
        }
    }

    private static func survey(_ volume: Volume, from start: Int, on peer: PeerID) async
        -> [Int: MDSCalls.Batch]
    {
        let bricks = volume.bricks(of: peer)
        let hasOneSet = volume.topology.subvolumes.count == 1
        let modes = SavedModes { volume.options[$0] }
        var batches: [Int: MDSCalls.Batch] = [:]
        for brick in bricks {
            // gd2-rest treats a brick without a batch as unavailable.
            batches[brick.index] = try? await BrickDirectories.with(brick.path) { directories in
                guard access(directories.root.path, W_OK) == 0 else {
                    throw FileError(directories.root.path, "access", errno)
                }
                let deadline = ContinuousClock.now + RebalanceLimits.diskTurn / bricks.count
                var isMarked: [String: Bool] = [:]
                let end = try directories.visitBuckets(from: start) { bucket in
                    try directories.forEach(in: bucket) {
                        isMarked[$0.id] =
                            try $0.file.isMDS() && (!hasOneSet || $0.file.hasWholeRange())
                        if try !hasOneSet && modes.verdict(on: $0, of: directories) == .damaged {
                            return
                        }
                        try modes.save($0, of: directories)
                    }
                    return isMarked.count * bricks.count < RebalanceLimits.surveyedAtOnce
                        && ContinuousClock.now < deadline
                }
                return MDSCalls.Batch(end: end, isMarked: isMarked)
            }
        }
        return batches
    }

    private static func mark(_ wanted: MDSCalls.Directories, _ node: any NodeTools)
        async throws(GD2Error)
    {
        let volume = try await current(wanted.outage.volume, wanted.generation, node)
        let hasOneSet = volume.topology.subvolumes.count == 1
        for brick in volume.bricks(of: node.peer) where wanted.bricks.contains(brick.index) {
            try await BrickDirectories.with(brick.path) { directories in
                for id in wanted.ids {
                    guard let file = try directories.directory(id)?.file else { continue }
                    try file.markAsMDS()
                    if hasOneSet { try setWholeRange(of: file, unlessOn: file) }
                }
            }
        }
    }

    private static func markMounted(_ wanted: MDSCalls.Directories, _ node: any NodeTools)
        async throws(GD2Error)
    {
        let volume = try await current(wanted.outage.volume, wanted.generation, node)
        var mount = MountedVolume.mount(of: volume, during: wanted.outage)
        mount.timeout = RebalanceLimits.markingWait
        for brick in volume.bricks(of: node.peer) where wanted.bricks.contains(brick.index) {
            let marking = Marking(volume: MountedVolume(volume), brick: brick.path, ids: wanted.ids)
            // A lookup that creates the directory on a set leaves no mark. A second lookup by the
            // same client would do the damage, so it needs a new mount.
            for _ in 0..<min(2, marking.volume.sets) {
                _ = try await node.run(onMount, marking, on: mount)
            }
        }
    }

    /// `remove-brick force` leaves gaps in the layout. DHT would fill them from the added set, and
    /// then omit the subdirectories that are missing there from listings.
    private static func setWholeRange(of directory: PinnedFile, unlessOn local: PinnedFile) throws {
        guard try !local.hasWholeRange() else { return }
        try directory.set(RootHandlers.layoutAttribute, to: RootHandlers.wholeRange)
    }

    private static func current(_ id: VolumeID, _ generation: Int, _ node: any NodeTools)
        async throws(GD2Error) -> Volume
    {
        let volume = try await node.knownVolume(id)
        guard volume.head.generation == generation else {
            throw GD2Error(
                .unavailable, "the bricks of volume \(volume.name) have just changed; try again")
        }
        return volume
    }
}
