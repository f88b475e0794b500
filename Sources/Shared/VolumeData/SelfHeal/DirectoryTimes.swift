import BrickFormat
import Feature
import GD2Error
import GlusterModel

/// Unblocks self-heal for directories whose timestamps differ between bricks of a dispersed set.
///
/// Self-heal needs identical metadata, including timestamps, on as many bricks as there are data
/// fragments (GlusterFS ec-heal.c, `ec_heal_metadata_find_direction`). After overlapping outages,
/// too few bricks may match. The directory then never heals, and clients may be unable to list it.
/// This task copies the newest timestamps between otherwise identical bricks so that the
/// self-heal daemon can proceed.
struct DirectoryTimes: Sendable {
    var reconciler: ControlReconciler {
        .periodic(
            "directory-times", summary: "Aligns directory timestamps that block a dispersed heal."
        ) {
            try await self.run(on: $0, $1)
        }
    }

    struct Query: Sendable, Codable {
        var volume: VolumeID
        var bricks: Set<Int>
        var ids: [String]
    }

    struct Update: Sendable, Codable {
        var volume: VolumeID
        var id: String
        /// Keyed by brick index.
        var times: [Int: [UInt8]]
    }

    /// Returns some of the directories in the heal indices, by volume and brick index.
    private static let pending = NodeQuery<[VolumeID], [VolumeID: [Int: [String]]]>(
        "self-heal.pending-directories")
    /// The response is keyed by brick index and directory ID. Offline bricks are omitted.
    private static let metadata = NodeQuery<Query, [Int: [String: DirectoryMetadata]]>(
        "self-heal.directory-metadata")
    private static let setTimes = NodeAction<Update, Bool>("self-heal.set-directory-times")

    static let handlers: [NodeHandler] = [
        NodeHandler(pending) { ids, node in await directories(in: ids, node) },
        NodeHandler(metadata) { query, node throws(GD2Error) in try await read(query, node) },
        NodeHandler(setTimes) { update, node throws(GD2Error) in
            let volume = try await node.knownVolume(update.volume)
            for brick in volume.bricks(of: node.peer) where isID(update.id) {
                guard let times = update.times[brick.index] else { continue }
                await CopyQuestion.onDisk(of: brick.path) {
                    FileNames(brick.path).setAttribute(
                        DirectoryMetadata.timesAttribute, to: times, ofDirectory: update.id)
                }
            }
            return true
        },
    ]

    /// When nothing needs healing, a run costs at most one local request.
    func run(on node: PeerID, _ core: any VolumeCore) async throws(GD2Error) {
        let volumes = try await core.volumes().filter { volume in
            guard case .disperse = volume.topology.layout else { return false }
            return volume.head.state == .started && SelfHealDaemon.isOn(volume)
                && !volume.bricks(of: node).isEmpty
        }.shuffled().prefix(Limits.fillsAtOnce)
        // Failures are retried on the next run. The doctor reports when gd2-brickd is down.
        guard !volumes.isEmpty else { return }
        let answer = await core.query(Self.pending, volumes.map(\.id), on: [node])[node]
        guard case .success(let found) = answer else { return }
        _ = await Array(volumes).gather { volume -> [Bool] in
            // To keep a run short, it handles only one set per volume.
            guard let (index, ids) = found[volume.id]?.randomElement(),
                let set = volume.topology.subvolumes.first(where: {
                    $0.contains { $0.index == index }
                })
            else { return [] }
            await Self.repair(ids, in: Array(set), of: volume, core)
            return []
        }
    }

    private static func repair(
        _ ids: [String], in set: [Brick], of volume: Volume, _ core: any VolumeCore
    ) async {
        guard case .disperse(let count, let redundancy) = volume.topology.layout else { return }
        let query = Query(volume: volume.id, bricks: Set(set.map(\.index)), ids: ids)
        let peers = Set(set.map(\.peer))
        func read() async -> [Int: [String: DirectoryMetadata]] {
            await core.query(metadata, query, on: peers).values.reduce(into: [:]) { all, answer in
                all.merge((try? answer.get()) ?? [:]) { $1 }
            }
        }
        let first = await read()
        for id in ids {
            let bricks = first.compactMapValues { $0[id] }
            let times = DirectoryMetadata.repair(bricks, needed: count - redundancy)
            // Timestamps also differ during a write, so read again to check that nothing changed.
            guard bricks.count == count, !times.isEmpty,
                await read().compactMapValues({ $0[id] }) == bricks
            else { continue }
            _ = await core.perform(
                setTimes, Update(volume: volume.id, id: id, times: times), on: peers)
        }
    }

    // MARK: On the nodes

    private static func read(_ query: Query, _ node: any NodeTools) async throws(GD2Error)
        -> [Int: [String: DirectoryMetadata]]
    {
        let volume = try await node.knownVolume(query.volume)
        let wanted = query.bricks.intersection(await node.onlineBricks(of: volume))
        var found: [Int: [String: DirectoryMetadata]] = [:]
        for brick in volume.bricks(of: node.peer) where wanted.contains(brick.index) {
            found[brick.index] = await CopyQuestion.onDisk(of: brick.path) {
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
        let deadline = ContinuousClock.now + Limits.notesTime
        for id in volumes {
            guard let volume = await node.volume(id) else { continue }
            for brick in volume.bricks(of: node.peer) {
                let ids = await CopyQuestion.onDisk(of: brick.path) {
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
        return Array(found.shuffled().prefix(Limits.directoriesAtOnce))
    }

    private static func isID(_ text: String) -> Bool { VolumeID(text) != nil }
}
