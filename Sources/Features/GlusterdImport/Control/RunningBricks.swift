import Feature
import FeatureModel
import GD2Error
import GlusterModel
import RESTAPI

/// Keeps one node ID for all bricks of a node. A brick that glusterd started reports glusterd's ID,
/// and a rebalance skips bricks whose ID differs from its own (GlusterFS dht-rebalance.c,
/// `dht_init_local_subvols_and_nodeuuids`).
struct RunningBricks {
    private let cluster: ClusterCheck
    /// Nodes whose ID cannot change, because gd2 has started bricks with it.
    private let serving: Set<PeerID>

    init(_ cluster: ClusterCheck) async throws(GD2Error) {
        self.cluster = cluster
        let started = try await cluster.core.startedVolumes()
        serving = Set(started.flatMap(\.topology.bricks).map(\.peer))
    }

    func blocker(of volume: Volume) -> FindingInfo? {
        for (peer, records) in nodesWithTwoIDs(of: volume) where serving.contains(peer.id) {
            for brick in volume.bricks(of: peer.id)
            where records.runningBricks?.contains(brick.path) == true {
                return .volume(
                    .notPossible, "\(volume.name)",
                    "brick \(peer.name):\(brick.path) is still running and must be stopped "
                        + "before the import, because gd2 already manages other volumes on that "
                        + "node",
                    next: "find the brick's process ID, then stop that process",
                    "pgrep -a glusterfsd")
            }
        }
        return nil
    }

    /// Call this before the volume is imported, so that all its processes start with these IDs.
    func keepNodeIDs(for volume: Volume) async throws(GD2Error) {
        for (peer, records) in nodesWithTwoIDs(of: volume) where !serving.contains(peer.id) {
            try await cluster.core.mark(peer) { $0.glusterdID = records.id.flatMap { PeerID($0) } }
        }
    }

    private func nodesWithTwoIDs(of volume: Volume) -> [(Peer, LegacyNode)] {
        cluster.nodes.records.sorted { $0.key < $1.key }.compactMap { name, records in
            guard let peer = cluster.peer(name), !volume.bricks(of: peer.id).isEmpty,
                records.runningBricks?.isEmpty != true, peer.glusterdID?.description != records.id
            else { return nil }
            return (peer, records)
        }
    }
}
