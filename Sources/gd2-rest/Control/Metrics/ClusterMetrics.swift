import Formats
import GlusterModel
import StoreAPI
import StoreMirror

/// Metrics from this node's mirror of the store. A node reports only the volumes that have bricks
/// on it, so that the number of series doesn't grow with nodes times volumes. A few nodes also
/// report the volumes whose nodes are all offline, and the cluster's open problems.
struct ClusterMetrics {
    private static let standInsMax = 3

    let state: ClusterState
    let view: MirrorView
    let health: AnnouncedHealth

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
            MetricSample("gd2_maintenance", state.selfPeer?.isInMaintenance == true),
        ]
            + counts + own.flatMap { samples(of: $0, on: identity.peer, alive) }
            + (isStandIn && view.freshness == .current ? problems : [])
    }

    private var problems: [MetricSample] {
        let open = health.problems.values.map { data in
            let labels = [
                "code": data["code"], "severity": data["severity"], "volume": data["volume.name"],
                "node": data["peer.name"], "brick": data["brick"],
            ]
            return labels.compactMapValues(\.self)
        }
        return Set(open).map { MetricSample("gd2_problem", 1, $0) }
            + Set(health.volumes.values.map { [$0["volume.name"] ?? "", $0["condition"] ?? ""] })
            .map { MetricSample("gd2_volume_condition", 1, ["volume": $0[0], "condition": $0[1]]) }
    }

    private func samples(of volume: Volume, on peer: PeerID, _ alive: Set<PeerID>) -> [MetricSample]
    {
        func isOnline(_ brick: Brick) -> Bool {
            alive.contains(brick.peer) && state.isReportedOnline(brick, of: volume)
        }
        let (name, bricks) = ("\(volume.name)", volume.topology.allBricks)
        let health = VolumeHealth(of: volume) { isOnline($0) ? .current : .down }
        return [
            MetricSample("gd2_volume_bricks", bricks.count, ["volume": name]),
            MetricSample(
                "gd2_volume_bricks_online", bricks.count(where: isOnline), ["volume": name]),
            MetricSample("gd2_volume_writable", health.state != .unavailable, ["volume": name]),
            MetricSample(
                "gd2_volume_tolerated_failures", health.toleratedFailures, ["volume": name]),
        ]
            + volume.allBricks(of: peer).map {
                MetricSample("gd2_brick_up", isOnline($0), ["volume": name, "brick": "\($0.path)"])
            }
    }
}
