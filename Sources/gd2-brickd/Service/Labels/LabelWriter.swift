import Disks
import Feature
import FeatureModel
import GD2Error
import GlusterModel
import HostSystem
import NIOPosix
import Networks
import StoreAPI
import StoreMirror
import Synchronization

/// Updates the labels of this node's bricks after each change. A timer covers disks that are
/// mounted late, restored snapshots and failed writes.
final class LabelWriter: Sendable {
    /// A hung disk must not occupy the shared pool.
    static let threads: NIOThreadPool = {
        let pool = NIOThreadPool(numberOfThreads: LabelLimits.threads)
        pool.start()
        return pool
    }()

    private struct Written: Equatable {
        var label: BrickLabel
        var file: FileStatus?
    }

    /// What a label depends on besides its volume.
    private struct Inputs: Equatable {
        var identity: StoreIdentity?
        var peers: [PeerID: Peer]
        var networks: NetworkMap
    }

    private let view: @Sendable () async -> ClusterState
    private let wasCurrent = Atomic<Bool>(false)
    private let changed = Mutex<Set<VolumeID>>([])
    private let wakeups = AsyncStream<Void>.makeStream(bufferingPolicy: .bufferingNewest(1))
    /// The bricks with an update that has not read the view yet.
    private let queued = Mutex<Set<BrickID>>([])
    private let written = Mutex<[BrickID: Written]>([:])
    private let schedule = Mutex(LabelSchedule())
    private let lastInputs = Mutex<Inputs?>(nil)
    /// Limits each disk to one thread.
    private let disks = KeyedLock<String>()

    init(view: @escaping @Sendable () async -> ClusterState) { self.view = view }

    /// `ids` is nil if any volume may have changed.
    func see(_ state: ClusterState, changed ids: Set<VolumeID>?) {
        let isCurrent = state.freshness == .current
        let isContinued = wasCurrent.exchange(isCurrent, ordering: .relaxed)
        guard isCurrent else { return }
        let volumes: Set<VolumeID> = (isContinued ? ids : nil) ?? Set(state.volumes.keys)
        guard !volumes.isEmpty else { return }
        changed.withLock { $0.formUnion(volumes) }
        wakeups.continuation.yield()
    }

    func run() async {
        await withDiscardingTaskGroup { group in
            for await _ in wakeups.stream {
                let ids: Set<VolumeID> = changed.withLock { ids in
                    defer { ids = [] }
                    return ids
                }
                let state = await view()
                for (brick, id) in Self.bricks(of: ids, state)
                where queued.withLock({ $0.insert(brick.id).inserted }) {
                    // The timer retries, and reports the error.
                    group.addTask { try? await self.update(brick, of: id) }
                }
            }
        }
    }

    var reconciler: NodeReconciler {
        NodeReconciler(
            "brick-labels", summary: "Saves each volume's configuration on its bricks.",
            schedule: .every(.seconds(30)), deadline: .seconds(60)
        ) { _ in
            let state = await self.view()
            return self.due(in: state).map { brick, id in
                ReconcilerRun("brick \(brick.path)") { try await self.update(brick, of: id) }
            }
        }
    }

    /// Returns nil until an import is finished, because glusterd would not update the label after a
    /// rollback.
    static func label(for id: BrickID, of volumeID: VolumeID, _ state: ClusterState) -> BrickLabel?
    {
        guard let identity = state.identity, let own = state.selfPeer, !own.isImporting,
            !own.isUnderGlusterd, let volume = state.volumes[volumeID], volume.head.snapshot == nil,
            let brick = volume.allBricks(of: identity.peer).first(where: { $0.id == id })
        else { return nil }
        var label = BrickLabel(
            brick, of: volume, cluster: identity.cluster, epoch: identity.epoch,
            revision: state.volumeRevisions[volumeID] ?? 0)
        let encrypted: [String] = state.networks.networks.filter { $0.tls != .off }.map(\.name)
        label.networks = Set(encrypted + (volume.allowedNetworks ?? [])).sorted()
        for peer in volume.topology.allBricks.map(\.peer) {
            label.nodeNames[peer] = state.peers[peer]?.name
        }
        return label
    }

    private func due(in state: ClusterState) -> [(Brick, VolumeID)] {
        guard let peer = state.identity?.peer else { return [] }
        var bricks: [(Brick, VolumeID)] = []
        var stopped: [BrickID] = []
        for volume in state.volumes.values {
            for brick in volume.topology.allBricks where brick.peer == peer {
                bricks.append((brick, volume.id))
                if volume.head.state != .started { stopped.append(brick.id) }
            }
        }
        let ids = Set(bricks.map { $0.0.id })
        written.withLock { all in
            let removed: [BrickID] = all.keys.filter { !ids.contains($0) }
            for id in removed { all[id] = nil }
        }
        let inputs = Inputs(identity: state.identity, peers: state.peers, networks: state.networks)
        let isSame: Bool = lastInputs.withLock { last in
            defer { last = inputs }
            return last == inputs
        }
        let skipped: Set<BrickID> = schedule.withLock { $0.skipped(among: stopped) }
        return isSame ? bricks.filter { !skipped.contains($0.0.id) } : bricks
    }

    private static func bricks(of ids: Set<VolumeID>, _ state: ClusterState) -> [(Brick, VolumeID)]
    {
        guard let peer = state.identity?.peer else { return [] }
        var bricks: [(Brick, VolumeID)] = []
        for id in ids {
            for brick in state.volumes[id]?.allBricks(of: peer) ?? [] { bricks.append((brick, id)) }
        }
        return bricks
    }

    private func update(_ brick: Brick, of id: VolumeID) async throws(GD2Error) {
        let parent: String = "\(brick.path)".split(separator: "/").dropLast().joined(separator: "/")
        try await disks.run(for: brick.space?.device ?? parent) { () async throws(GD2Error) in
            queued.withLock { _ = $0.remove(brick.id) }
            schedule.withLock { _ = $0.current.remove(brick.id) }
            let state = await view()
            // A cached view may come from an old image of the system disk.
            guard state.freshness == .current, let label = Self.label(for: brick.id, of: id, state)
            else { return }
            do { try await Self.threads.runIfActive { try self.write(label) } } catch {
                throw GD2Error(.unavailable, "cannot save the volume's configuration: \(error)")
            }
        }
    }

    private func write(_ label: BrickLabel) throws {
        let directory = BrickDirectory(path: label.brick.path)
        let before = Written(label: label, file: FileStatus(directory.labelFile))
        if written.withLock({ $0[label.brick.id] }) != before {
            guard try directory.write(label) else { return }
            let after = Written(label: label, file: FileStatus(directory.labelFile))
            written.withLock { $0[label.brick.id] = after }
        }
        schedule.withLock { _ = $0.current.insert(label.brick.id) }
    }
}
