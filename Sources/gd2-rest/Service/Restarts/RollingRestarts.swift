import Feature
import GD2Error
import GlusterModel
import Logging
import ServiceLifecycle
import StoreAPI
import StoreMirror

/// Restarts this node's bricks that have to move into or out of a shared process: one of a volume
/// at a time, and only while nothing waits to be healed. It keeps no state; the nodes' reports say
/// what is left.
struct RollingRestarts: Service {
    let volumes: VolumeChanges
    let nodes: NodeBricks
    let check: VolumeChanges.RemovalCheck
    let log: Logger

    /// Below it, one lock for each volume. The volume's own stays free for its administrator.
    static let locks = "restart/"

    func run() async throws {
        await cancelWhenGracefulShutdown {
            for await _ in volumes.mirror.changes() {
                var pause = Limits.restartPause
                while (try? await Task.sleep(for: pause)) != nil, let count = await turn() {
                    pause =
                        count > 0 ? Limits.restartPause : min(pause * 1.25, Limits.restartPauseMax)
                }
            }
        }
    }

    /// How many were restarted; nil: it is not this node's turn anywhere.
    func turn() async -> Int? {
        let state = volumes.cluster.current
        guard state.freshness == .current, let own = state.identity?.peer else { return nil }
        // Bricks would restart with the defaults in place of unreadable settings.
        guard state.unreadable.isEmpty else { return nil }
        let due = state.volumesNeedingRestart(on: own).filter {
            !RestartRule.interruptsClients(of: $0)
        }
        guard !due.isEmpty else { return nil }
        return await due.gather(atOnce: Limits.restartsAtOnce) { volume in
            let waiting = state.bricksNeedingRestart(of: volume)
            var restarted: [Brick] = []
            for set in volume.topology.subvolumes {
                guard let brick = set.first(where: waiting.contains), brick.peer == own else {
                    continue
                }
                if (try? await restart(brick, of: Array(set), volume)) == true {
                    restarted.append(brick)
                }
            }
            return restarted
        }.count
    }

    private func restart(_ brick: Brick, of set: [Brick], _ volume: Volume) async throws -> Bool {
        // Also without the lock, so that a long heal costs the store no writes.
        guard try await isSafe(brick, set, volume) else { return false }
        return try await ObjectLock.holding(
            Self.locks + "\(volume.id)", volumes, for: "restart-brick"
        ) {
            for object in [PeerGuard.object, "volume/\(volume.name)"] {
                guard try await ObjectLock.holder(of: object, store: volumes.store) == nil else {
                    return false
                }
            }
            guard try await isSafe(brick, set, volume) else { return false }
            log.info(
                "brick is restarted",
                metadata: ["volume": "\(volume.name)", "brick": "\(brick.path)"])
            try await nodes.restart([brick], of: volume)
            return true
        }
    }

    /// Throws while files wait to be healed.
    private func isSafe(_ brick: Brick, _ set: [Brick], _ volume: Volume) async throws -> Bool {
        guard RestartRule.allows(brick, of: set, await nodes.running(set, of: volume)) else {
            return false
        }
        _ = try await check(BrickRemoval(.stop, of: [brick], from: volume))
        let state = volumes.cluster.current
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
