import EventLoops
import Feature
import GlusterModel
import Logging
import StoreAPI
import StoreMirror
import Synchronization

/// Restarts this node's bricks that must move into or out of a shared process. It restarts one
/// brick per volume at a time, and only while no heals are pending. The nodes' reports list the
/// remaining bricks.
final class RollingRestarts: Sendable {
    private let core: FeatureCore
    private let log: Logger
    /// The safety check is expensive, so a volume that fails it is checked less and less often.
    private let backoffs = Mutex<[VolumeID: (pause: Duration, until: Duration)]>([:])

    /// The prefix of the per-volume restart locks. The volume's own lock stays free for user
    /// changes.
    static let locks = "restart/"

    init(core: FeatureCore, log: Logger) {
        self.core = core
        self.log = log
    }

    private var cluster: ClusterAccess { core.cluster }
    private var nodes: NodeBricks { core.nodes }

    var reconciler: ControlReconciler {
        ControlReconciler(
            "brick-restarts", summary: "Restarts bricks, one at a time, to apply changed options.",
            schedule: .afterChanges(Limits.restartPause), deadline: .seconds(300),
            concurrency: Limits.restartsAtOnce
        ) { self.runs(on: $0.node) }
    }

    private func runs(on node: PeerID) -> [ReconcilerRun] {
        let state = cluster.reader.current
        // Bricks would restart with the defaults in place of unreadable settings.
        guard state.unreadable.isEmpty else { return [] }
        let due = state.volumesNeedingRestart(on: node).filter {
            !RestartRule.interruptsClients(of: $0)
        }
        let ids = Set(due.map(\.id))
        backoffs.withLock { all in all = all.filter { ids.contains($0.key) } }
        return due.map { volume in
            ReconcilerRun(volume) { await self.advance(volume, on: node) }
        }
    }

    private func advance(_ volume: Volume, on node: PeerID) async {
        let (clock, backoff) = (nodes.local.clock, backoffs.withLock { $0[volume.id] })
        if let backoff, clock.now() < backoff.until { return }
        let waiting = cluster.reader.current.bricksNeedingRestart(of: volume)
        var (hasTried, hasRestarted) = (false, false)
        for set in volume.topology.subvolumes {
            guard let brick = set.first(where: waiting.contains), brick.peer == node else {
                continue
            }
            hasTried = true
            if (try? await restart(brick, of: Array(set), volume)) == true { hasRestarted = true }
        }
        let pause = min((backoff?.pause ?? Limits.restartPause) * 1.25, Limits.restartPauseMax)
        // The next pass starts one period from now.
        let next = (pause: pause, until: clock.now() + pause - Limits.restartPause)
        let isBlocked = hasTried && !hasRestarted
        backoffs.withLock { $0[volume.id] = isBlocked ? next : nil }
    }

    private func restart(_ brick: Brick, of set: [Brick], _ volume: Volume) async throws -> Bool {
        // Check before locking too, so that a long heal causes no store writes.
        guard try await isSafe(brick, set, volume) else { return false }
        return try await ObjectLock.holding(
            Self.locks + "\(volume.id)", core.transactions.runner, for: "restart-brick"
        ) {
            for object in [PeerGuard.object, "volume/\(volume.name)"] {
                guard try await ObjectLock.holder(of: object, store: cluster.store) == nil else {
                    return false
                }
            }
            guard try await isSafe(brick, set, volume) else { return false }
            log.info(
                "restarting brick",
                metadata: ["volume": "\(volume.name)", "brick": "\(brick.path)"])
            try await nodes.restart([brick], of: volume)
            return true
        }
    }

    /// Throws if heals are pending.
    private func isSafe(_ brick: Brick, _ set: [Brick], _ volume: Volume) async throws -> Bool {
        guard RestartRule.allows(brick, of: set, await nodes.running(set, of: volume)) else {
            return false
        }
        try await core.admissions.review(
            .brickRemoval(BrickRemoval(.stop, of: [brick], from: volume)))
        let state = cluster.reader.current
        return state.volumes[volume.id] == volume
            && set.allSatisfy { volume.isUp($0) && state.peers[$0.peer]?.isInMaintenance == false }
    }
}

extension ClusterState {
    fileprivate func volumesNeedingRestart(on peer: PeerID) -> [Volume] {
        awaitingRestarts.filter { id in
            reports[id]?[peer]?.bricks.contains { $0.needsRestart == true } == true
        }.compactMap { volumes[$0] }
    }

    func bricksNeedingRestart(of volume: Volume) -> [Brick] {
        volume.topology.bricks.filter { brick in
            reports[volume.id]?[brick.peer]?.bricks.contains {
                $0.index == brick.index && $0.needsRestart == true
            } == true
        }
    }
}
