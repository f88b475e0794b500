import BrickAPI
import GD2Error
import GlusterModel
import Membership
import StoreAPI
import StoreMirror

/// Determines which nodes would miss a topology change, and validates the requested fences.
extension TopologyChanges {
    /// Returns gd2-store's current probe results. A topology change cannot proceed without them.
    func probes(of volume: Volume) async throws -> [PeerID: PeerState] {
        let peers = Set(volume.topology.allBricks.map(\.peer))
        if let probed = await cluster.local.peers(certainOf: peers) { return probed }
        throw GD2Error(
            .unavailable,
            "timed out waiting for gd2-store to report which nodes are reachable; see systemctl "
                + "status gd2-store"
        )
    }

    /// Returns all nodes that host bricks of the volume. A node without a probe result is queried
    /// directly.
    func holders(
        of volume: Volume, _ probed: [PeerID: PeerState], _ state: ClusterState
    ) async -> [Fencing.Holder] {
        let peers = Set(volume.topology.allBricks.map(\.peer))
        return await withTaskGroup(of: Fencing.Holder.self) { group in
            for peer in peers {
                group.addTask {
                    Fencing.Holder(
                        peer: peer, name: state.peers[peer]?.name ?? "\(peer)",
                        contact: await contact(peer, volume, probed[peer], state))
                }
            }
            return await group.reduce(into: []) { $0.append($1) }
        }
    }

    private func contact(
        _ peer: PeerID, _ volume: Volume, _ probe: PeerState?, _ state: ClusterState
    ) async -> Fencing.Contact {
        // This node is writing the change, so it can reach the store.
        if peer == state.identity?.peer { return .follows }
        guard let probe else {
            return .unreachable(seconds: nil, why: "it is no longer in the cluster")
        }
        var answers = probe.isReachable
        if !answers, probe.seenAgo == nil {
            let relay = BrickRelay {
                [calls = cluster.local.calls] method, message, timeout throws(GD2Error) in
                try await calls.callBrick(
                    of: peer, method: method, message: message, timeout: timeout)
            }
            let limit = cluster.local.waits.read
            answers =
                await cluster.local.answer {
                    try await relay.generation(of: volume.id, timeout: limit)
                } != nil
        }
        guard answers else {
            return .unreachable(
                seconds: probe.seenAgo.map(\.components.seconds), why: probe.message)
        }
        let view = cluster.mirror.view
        let hasLease = view.identity.map { view.values[$0.keys.alive(peer)] != nil } ?? false
        return hasLease ? .follows : .hasNoStore
    }

    static func fences(_ names: [String], _ state: ClusterState) throws -> [PeerID: String] {
        guard names.count <= Limits.fencesMax else {
            throw GD2Error(.invalid, "cannot fence more than \(Limits.fencesMax) nodes at once")
        }
        return try names.reduce(into: [:]) { fences, name in
            guard let peer = state.peer(named: name) else {
                let known = state.peers.values.map(\.name).sorted().joined(separator: ", ")
                throw GD2Error(
                    .invalid,
                    "cannot fence \(name): it is not a node of this cluster (known nodes: \(known))"
                )
            }
            fences[peer.id] = peer.name
        }
    }

    /// Returns machine-readable error fields that list the nodes to fence.
    static func fields(_ refusal: Fencing.Refusal) -> [String: String] {
        guard case .unfenced(let holders) = refusal else { return [:] }
        return ["fence": holders.map(\.peer.description).joined(separator: ",")]
    }

    /// Waits for the fenced nodes' leases to expire. A node that just failed keeps its lease for a
    /// few seconds, and might still be active.
    func waitForLeases(_ fencing: Fencing) async throws {
        guard !fencing.fenced.isEmpty else { return }
        let keys = try await cluster.keys()
        let leases = fencing.fenced.map { keys.alive($0.peer) }
        do {
            _ = try await cluster.mirror.first(timeout: Limits.leaseEnd) { view in
                leases.allSatisfy { view.values[$0] == nil }
            }
        } catch StoreError.timedOut {
            let view = cluster.mirror.view
            let names = fencing.fenced.filter { view.values[keys.alive($0.peer)] != nil }
                .map(\.name).joined(separator: ", ")
            throw GD2Error(
                .conflict,
                "cannot fence \(names): the store (etcd) is still receiving heartbeats from "
                    + "\(names), so the problem may be this node's own network. Use --fence only "
                    + "for nodes that no other node can reach"
            )
        }
    }
}
