import CLinux
import EventLoopTasks
import Feature
import GD2Error
import Glibc
import GlusterModel
import NIOCore

/// DHT repairs the root's owner and mode from a set whose root has a layout. If a lookup finds no
/// such set, DHT writes mode 000 instead (dht-common.c, `dht_lookup_dir_cbk`). An added set has no
/// layout until a rebalance, so gd2 gives it one with an empty range. This makes the set a valid
/// source, so it must already have the right owner and mode.
struct EmptyLayouts: Routine {
    struct Root: Hashable, Sendable, Codable {
        /// Nil if the root has no layout.
        var hasRange: Bool?
        var modeAndOwner: [UInt32]
    }

    struct Bricks: Sendable, Codable {
        var volume: VolumeID
        var generation: Int
        var indices: Set<Int>
    }

    private static let emptyRange: [UInt8] = [0, 0, 0, 1] + Array(repeating: 0, count: 12)
    private static let diskWait = TimeAmount.seconds(5)

    /// Returns those of the volumes that have a brick without a root layout on the node.
    private static let missing = NodeQuestion<[VolumeID], [VolumeID]>("layout.missing")
    /// Returns the node's readable roots by brick index.
    private static let roots = NodeQuestion<Bricks, [Int: Root]>("layout.roots")
    private static let write = NodeQuestion<Bricks, [Int: Bool]>("layout.set-empty")

    static let answers = [
        NodeAnswer(missing) { ids, node throws(GD2Error) in
            var bricks: [VolumeID: [Brick]] = [:]
            for id in ids { bricks[id] = await node.volume(id)?.bricks(of: node.peer) }
            return try await onDisk { [bricks] in
                bricks.filter { $1.compactMap(root).contains { $0.hasRange == nil } }.map(\.key)
            }
        },
        NodeAnswer(roots) { bricks, node throws(GD2Error) in try await visit(bricks, node, root) },
        NodeAnswer(write) { bricks, node throws(GD2Error) in
            try await visit(bricks, node) {
                RootLayout.set(emptyRange, on: "\($0.path)")
            }
        },
    ]

    /// If every root has a layout, a run costs at most one local request.
    func run(on node: PeerID, _ core: any VolumeCore) async throws(GD2Error) {
        let grown = try await core.volumes().filter {
            $0.head.state == .started && $0.head.generation > 1 && $0.head.snapshot == nil
                && $0.topology.subvolumes.count > 1 && !$0.bricks(of: node).isEmpty
        }
        guard !grown.isEmpty,
            case .success(let ids) = await core.ask(Self.missing, grown.map(\.id), of: [node])[node]
        else { return }
        let due = Set(ids.shuffled().prefix(Limits.fillsAtOnce))
        _ = await grown.filter { due.contains($0.id) }.gather { volume -> [Bool] in
            await Self.add(to: volume, core)
            return []
        }
    }

    /// After a failure, the next periodic run tries again.
    static func add(to volume: Volume, _ core: any VolumeCore) async {
        let all = volume.topology.bricks
        var request = Bricks(
            volume: volume.id, generation: volume.head.generation, indices: Set(all.map(\.index)))
        var found: [Int: Root] = [:]
        for case (_, .success(let part)) in await core.ask(roots, request, of: Set(all.map(\.peer)))
        {
            found.merge(part) { $1 }
        }
        request.indices = ready(volume.topology.subvolumes.map { $0.map(\.index) }, found)
        let peers = Set(all.filter { request.indices.contains($0.index) }.map(\.peer))
        if !peers.isEmpty { _ = await core.ask(write, request, of: peers) }
    }

    /// Returns the bricks that can get an empty layout. A set with an unreadable brick is skipped.
    static func ready(_ sets: [[Int]], _ roots: [Int: Root]) -> Set<Int> {
        let sources = Set(roots.values.filter { $0.hasRange == true }.map(\.modeAndOwner))
        guard let source = sources.first, sources.count == 1 else { return [] }
        let added = sets.filter { set in
            set.allSatisfy { roots[$0]?.modeAndOwner == source && roots[$0]?.hasRange != true }
        }
        return Set(added.joined().filter { roots[$0]?.hasRange == nil })
    }

    private static func visit<Value: Sendable>(
        _ wanted: Bricks, _ node: any NodeTools, _ body: @escaping @Sendable (Brick) -> Value?
    ) async throws(GD2Error) -> [Int: Value] {
        let volume = try await node.knownVolume(wanted.volume)
        guard volume.head.generation == wanted.generation else {
            throw GD2Error(.unavailable, "this node has a different topology of the volume")
        }
        let bricks = volume.bricks(of: node.peer).filter { wanted.indices.contains($0.index) }
        return try await onDisk { bricks.reduce(into: [Int: Value]()) { $0[$1.index] = body($1) } }
    }

    private static func onDisk<Value: Sendable>(_ body: @escaping @Sendable () -> Value)
        async throws(GD2Error) -> Value
    {
        guard let value = await blocking(within: diskWait, body) else {
            throw GD2Error(.timedOut, "a disk is not responding")
        }
        return value
    }

    /// Nil if the brick is unreadable.
    @Sendable private static func root(of brick: Brick) -> Root? {
        let path = "\(brick.path)"
        var (status, layout) = (stat(), emptyRange)
        guard getxattr(path, "trusted.glusterfs.volume-id", nil, 0) >= 0, stat(path, &status) == 0
        else { return nil }
        let hasLayout = getxattr(path, RootLayout.attribute, &layout, emptyRange.count) >= 0
        guard hasLayout || errno == ENODATA else { return nil }
        return Root(
            hasRange: hasLayout ? layout.suffix(8).contains { $0 != 0 } : nil,
            modeAndOwner: [status.st_mode, status.st_uid, status.st_gid])
    }
}
