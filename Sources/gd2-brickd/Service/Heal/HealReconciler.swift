import Feature
import GlusterModel
import Synchronization
import VolumeData

/// Triggers heals until no entries are pending. A self-heal daemon crawls the bricks' indices when
/// a brick reconnects, and then every 10 minutes. That crawl may run before the daemon has
/// connected to the new brick. On a dispersed volume it also heals names first, and does not crawl
/// again for their contents (GlusterFS ec-heald.c, `ec_shd_index_healer`).
final class HealReconciler: Sendable {
    var reconciler: NodeReconciler {
        .forEachVolume(
            "heal",
            summary: "Starts another heal when healing stops making progress.",
            where: { self.isNeeded(by: $0) },
            run: { await self.run(for: $0, on: $1) })
    }

    private let seen = Mutex((waiting: [VolumeID: Waiting](), turns: Turns<VolumeID>()))
    /// Counts the pending entries on this node's bricks.
    private let pending: @Sendable (Volume, PeerID) async -> Int

    private struct Waiting {
        var entries: Int
        /// The generation of the volume's topology.
        var generation: Int
    }

    init(
        pending: @escaping @Sendable (Volume, PeerID) async -> Int = { volume, peer in
            await HealHandlers.pendingEntries(of: volume, peer).values.reduce(0, +)
        }
    ) { self.pending = pending }

    func isNeeded(by volume: Volume) -> Bool { SelfHealDaemon.isOn(volume) }

    func run(for volume: Volume, on node: any NodeTools) async {
        await ShardAccusations.list(in: volume, on: node.peer)
        let now = Waiting(
            entries: await pending(volume, node.peer), generation: volume.head.generation)
        let isTurn = seen.withLock { seen in
            let before = seen.waiting.updateValue(now, forKey: volume.id)
            if before?.generation != now.generation {
                _ = seen.turns.take(volume.id, isWrong: false)
            }
            // A falling count means that the heal is making progress.
            let isStuck = now.entries > 0 && now.entries >= before?.entries ?? 0
            return seen.turns.take(volume.id, isWrong: isStuck)
        }
        guard isTurn else { return }
        await SkippedDirectories.mark(in: volume, on: node.peer)
        await MissingLinks.withdrawAccusations(in: volume, on: node)
        // The request fails while a brick is offline, but the other bricks are still healed.
        _ = try? await HealHandlers.heal(volume, node)
    }
}
