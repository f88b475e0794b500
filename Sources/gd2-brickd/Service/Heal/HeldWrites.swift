import Feature
import GD2Error
import GlusterModel
import StoreMirror
import VolumeData

/// Releases a brick's ``InterruptedWrites`` once its clients have had time to reconnect.
///
/// The node's self-heal daemon stands in for the clients. It must reach the whole set, because a
/// brick that returns later could also become the source of the heal.
struct HeldWrites {
    let node: LocalNode

    /// Adopted bricks are included, because the previous gd2-brickd may have left entries.
    func run() async {
        await withDiscardingTaskGroup { group in
            for await (role, pid) in node.supervisor.runningBricks.stream {
                group.addTask { await watch(role, pid) }
            }
        }
    }

    private func watch(_ role: ProcessRole, _ pid: Int32) async {
        let host = node.supervisor.host
        var connectedSince: Duration?
        var releasedAt: Duration?
        var pause = Duration.seconds(1)
        // A multiplexed brick keeps its PID when it restarts.
        let start = await node.supervisor.slots[role]?.startedAt
        var held: InterruptedWrites?
        while let slot = await node.supervisor.slots[role], slot.machine.pid == pid,
            slot.startedAt == start, let brick = slot.desired.brick, let id = role.volume
        {
            let writes = InterruptedWrites(brick: brick.path)
            let stage = stage(releasedAt: releasedAt, now: host.now)
            held = writes
            let remains = await HealHandlers.read(brick.path) { writes.review(stage) }
            if stage != .held, remains != nil, connectedSince != nil,
                let volume = await node.volume(id)
            {
                // After a failure, `HealReconciler` tries again.
                try? await HealHandlers.heal(volume, node)
                connectedSince = nil
            }
            if remains == false { return }
            if stage == .held {
                connectedSince =
                    await reachesSet(of: brick, in: id) ? connectedSince ?? host.now : nil
                if let connectedSince, host.now - connectedSince >= HealLimits.reconnection {
                    releasedAt = host.now
                    continue
                }
            }
            let isWaiting = stage == .held && connectedSince == nil
            pause = isWaiting ? min(pause + .seconds(1), .seconds(10)) : .seconds(3)
            do { try await host.sleep(for: pause) } catch { return }
        }
        // After the rollback of an import, glusterd starts the brick, and would never list them.
        guard let held, await node.supervisor.cluster.peers[node.peer]?.isUnderGlusterd == true
        else { return }
        _ = await HealHandlers.read(held.brick) { held.review(.settled) }
    }

    private func stage(releasedAt: Duration?, now: Duration) -> InterruptedWrites.Stage {
        guard let releasedAt else { return .held }
        return now - releasedAt > .seconds(HealLimits.settlingSeconds) ? .settled : .released
    }

    private func reachesSet(of brick: Brick, in id: VolumeID) async -> Bool {
        guard let volume = await node.volume(id), SelfHealDaemon.isOn(volume) else { return false }
        return await HealHandlers.reachesSet(of: brick, in: volume, node)
    }
}
