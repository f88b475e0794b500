import Feature
import GlusterModel
import Synchronization
import VolumeData

/// Has files healed until none waits. A self-heal daemon goes through what the bricks have noted
/// when a brick comes back, and then every 10 minutes. It may do so before it reaches the new
/// brick; and of a dispersed volume it heals names first and does not look again for what is in
/// them (GlusterFS ec-heald.c, `ec_shd_index_healer`).
final class HealReconciler: Sendable {
    var reconciler: NodeReconciler {
        .forEachVolume(
            "heal", summary: "Starts a heal when pending entries stop decreasing.",
            where: { self.isNeeded(by: $0) },
            run: { await self.run(for: $0, on: $1) })
    }

    private let seen = Mutex((waiting: [VolumeID: Waiting](), turns: Turns<VolumeID>()))
    /// What waits on the bricks of this node.
    private let pending: @Sendable (Volume, PeerID) async -> Int

    private struct Waiting {
        var entries: Int
        /// Of the volume's bricks.
        var generation: Int
    }

    init(
        pending: @escaping @Sendable (Volume, PeerID) async -> Int = { volume, peer in
            await HealHandlers.pendingEntries(of: volume, peer).values.reduce(0, +)
        }
    ) { self.pending = pending }

    func isNeeded(by volume: Volume) -> Bool { SelfHealDaemon.isOn(volume) }

    func run(for volume: Volume, on node: any NodeTools) async {
        let now = Waiting(
            entries: await pending(volume, node.peer), generation: volume.head.generation)
        let isTurn = seen.withLock { seen in
            let before = seen.waiting.updateValue(now, forKey: volume.id)
            if before?.generation != now.generation {
                _ = seen.turns.take(volume.id, isWrong: false)
            }
            // Fewer than before: it is healing.
            let isStuck = now.entries > 0 && now.entries >= before?.entries ?? 0
            return seen.turns.take(volume.id, isWrong: isStuck)
        }
        guard isTurn else { return }
        await SkippedDirectories.mark(in: volume, on: node.peer)
        // Refused while a brick is away; the others are healed.
        _ = try? await HealHandlers.heal(volume, node)
    }
}
