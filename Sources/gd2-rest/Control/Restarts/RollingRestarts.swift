import EventLoops
import Feature
import GD2Error
import GlusterModel
import Logging
import StoreAPI
import StoreMirror
import Synchronization

/// Restarts this node's bricks that must move into or out of a shared process. It restarts one
/// brick per volume at a time, and only while no heals are pending. The nodes' reports list the
/// remaining bricks.
final class RollingRestarts: Sendable {
    private struct Backoff {
        var pause: Duration
        var until: Duration
        /// Why the last attempt failed. Nil if it only had to wait.
        var failure: GD2Error?
    }

    private let core: FeatureCore
    private let log: Logger
    /// The safety check is expensive, so a volume that fails it is checked less and less often.
    private let backoffs = Mutex<[VolumeID: Backoff]>([:])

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
            ReconcilerRun(volume) {
                try await self.advance(volume, self.nextBricks(of: volume, on: node)) {
                    try await self.restart($0, of: volume)
                }
            }
        }
    }

    private func nextBricks(of volume: Volume, on node: PeerID) -> [Brick] {
        let waiting = cluster.reader.current.bricksNeedingRestart(of: volume)
        return volume.topology.subvolumes.compactMap { $0.first(where: waiting.contains) }
            .filter { $0.peer == node }
    }

    /// `restart` returns false if the brick must wait. A failure is thrown again until the next
    /// attempt, so that `task list` keeps showing it.
    func advance(_ volume: Volume, _ bricks: [Brick], restart: (Brick) async throws -> Bool)
        async throws
    {
        let (clock, backoff) = (nodes.local.clock, backoffs.withLock { $0[volume.id] })
        if let backoff, clock.now() < backoff.until {
            if let failure = backoff.failure { throw failure }
            return
        }
        var (hasRestarted, failure) = (false, GD2Error?.none)
        for brick in bricks {
            do { if try await restart(brick) { hasRestarted = true } } catch {
                let cause = GD2Error(converting: error)
                failure = GD2Error(
                    cause.code, "cannot restart brick \(brick.path): \(cause.message)")
            }
        }
        let pause = min((backoff?.pause ?? Limits.restartPause) * 1.25, Limits.restartPauseMax)
        // The next pass starts one period from now.
        let next = Backoff(
            pause: pause, until: clock.now() + pause - Limits.restartPause, failure: failure)
        let isBlocked = !bricks.isEmpty && !hasRestarted
        backoffs.withLock { $0[volume.id] = isBlocked ? next : nil }
        if let failure { throw failure }
    }

    private func restart(_ brick: Brick, of volume: Volume) async throws -> Bool {
        var hasBegun = false
        do {
            // Check before locking too, so that a long heal causes no store writes.
            guard try await isSafe(brick, volume) else { return false }
            return try await ObjectLock.holding(
                Self.locks + "\(volume.id)", core.transactions.runner, for: "restart-brick"
            ) {
                for object in [PeerGuard.object, "volume/\(volume.name)"]
                where try await ObjectLock.holder(of: object, store: cluster.store) != nil {
                    return false
                }
                guard try await isSafe(brick, volume) else { return false }
                log.info(
                    "restarting brick",
                    metadata: ["volume": "\(volume.name)", "brick": "\(brick.path)"])
                hasBegun = true
                try await nodes.restart([brick], of: volume)
                return true
            }
        } catch let error as GD2Error where error.code == .conflict && !hasBegun {
            // Heals are pending, or another node holds the lock.
            return false
        }
    }

    /// Throws if heals are pending.
    private func isSafe(_ brick: Brick, _ volume: Volume) async throws -> Bool {
        let set = Array(volume.topology.subvolumes.first { $0.contains(brick) } ?? [])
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
