import Feature
import GlusterModel

/// Decides whether a brick can restart without interrupting clients.
enum RestartRule {
    /// Whether a restart causes client errors even if the volume is healthy.
    static func interruptsClients(of volume: Volume) -> Bool {
        let size = volume.topology.layout.bricksCount
        // A thin arbiter blames a healed brick until the self-heal daemon's next round.
        guard let needed = WriteQuorum(of: volume)?.bricks, volume.topology.thinArbiter == nil
        else { return true }
        // With two replicas, `auto` requires the first one (afr-transaction.c, `afr_has_quorum`).
        return needed >= size || size == 2 && volume.options["cluster.quorum-type"] == "auto"
            || volume.options["disperse.quorum-count"] == "\(size)"
    }

    /// Whether the rest of the set can serve the brick's clients. `running` is keyed by brick
    /// index.
    static func allows(
        _ brick: Brick, of set: some Collection<Brick>, _ running: [Int: RunningBrick]
    ) -> Bool {
        guard let own = running[brick.index], own.needsRestart else { return false }
        return set.filter { $0 != brick }.allSatisfy { other in
            guard let other = running[other.index], other.onlineSeconds >= Limits.reconnectSeconds
            else { return false }
            return other.clients >= own.clients || other.onlineSeconds >= Limits.reconnectSecondsMax
        }
    }
}
