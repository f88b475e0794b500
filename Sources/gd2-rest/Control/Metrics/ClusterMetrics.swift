import Formats
import GlusterModel
import StoreAPI
import StoreMirror

/// Metrics from this node's mirror of the store. A node reports only the volumes that have bricks
/// on it, so that the number of series doesn't grow with nodes times volumes. A few nodes also
/// report the volumes whose nodes are all offline.
struct ClusterMetrics {
    private static let standInsMax = 3

    let state: ClusterState
    let view: MirrorView

    var samples: [MetricSample] {
        let current = MetricSample("gd2_store_current", view.freshness == .current)
        guard let identity = view.identity else { return [current] }
        let alive = Set(state.peers.keys.filter { view.values[identity.keys.alive($0)] != nil })
        let counts = [VolumeState.created, .started, .stopped].map { wanted in
            MetricSample(
                "gd2_volumes",
                state.volumes.values.count { $0.head.state == wanted && $0.head.snapshot == nil },
                ["state": "\(wanted)"])
        }
        let isStandIn = alive.filter { state.peers[$0]?.isWitness == false }.sorted()
            .prefix(Self.standInsMax).contains(identity.peer)
        let own = state.volumes.values.filter { volume in
            guard volume.head.state == .started else { return false }
            return !volume.allBricks(of: identity.peer).isEmpty
                || isStandIn && !volume.topology.allBricks.contains { alive.contains($0.peer) }
        }
        return [
            current, MetricSample("gd2_peers", state.peers.count),
            MetricSample("gd2_peers_online", alive.count),
        ]
            + counts + own.flatMap { samples(of: $0, on: identity.peer, alive) }
    }

    private func samples(of volume: Volume, on peer: PeerID, _ alive: Set<PeerID>) -> [MetricSample]
    {
        // A dead node's last report stays in the store.
        func isOnline(_ brick: Brick) -> Bool {
            let reports = state.reports[volume.id]?[brick.peer]?.bricks ?? []
            return alive.contains(brick.peer)
                && reports.contains { $0.index == brick.index && $0.phase == .online }
        }
        let (name, bricks) = ("\(volume.name)", volume.topology.allBricks)
        let needed = WriteQuorum(of: volume)?.bricks ?? 1
        let isWritable = volume.topology.subvolumes.allSatisfy {
            $0.count(where: isOnline) >= volume.raisedQuorum(of: $0) ?? needed
        }
        return [
            MetricSample("gd2_volume_bricks", bricks.count, ["volume": name]),
            MetricSample(
                "gd2_volume_bricks_online", bricks.count(where: isOnline), ["volume": name]),
            MetricSample("gd2_volume_writable", isWritable, ["volume": name]),
        ]
            + volume.allBricks(of: peer).map {
                MetricSample("gd2_brick_up", isOnline($0), ["volume": name, "brick": "\($0.path)"])
            }
    }
}
