import BrickAPI
import GD2Error
import GlusterModel
import Membership
import StoreAPI
import StoreMirror

/// Which nodes would miss a change of a volume's topology, and those that somebody fences.
extension TopologyChanges {
    /// What gd2-store's probes say now; nothing is taken from a volume without them.
    func probes(of volume: Volume) async throws -> [PeerID: PeerState] {
        let peers = Set(volume.topology.allBricks.map(\.peer))
        if let probed = await cluster.local.peers(certainOf: peers) { return probed }
        throw GD2Error(
            .unavailable,
            "gd2-store did not report in time which nodes answer: see systemctl status gd2-store")
    }

    /// All nodes with bricks of the volume. One that the probes do not cover is asked itself.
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
        // This node takes the change: it reaches the store.
        if peer == state.identity?.peer { return .follows }
        guard let probe else { return .silent(seconds: nil, why: "it is no longer a peer") }
        var answers = probe.isReachable
        if !answers, probe.heardAgo == nil {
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
            return .silent(
                seconds: probe.heardAgo.map(\.components.seconds), why: probe.message)
        }
        let view = cluster.mirror.view
        let hasLease = view.identity.map { view.values[$0.keys.alive(peer)] != nil } ?? false
        return hasLease ? .follows : .hasNoStore
    }

    static func fences(_ names: [String], _ state: ClusterState) throws -> [PeerID: String] {
        guard names.count <= Limits.fencesMax else {
            throw GD2Error(.invalid, "too many fences: at most \(Limits.fencesMax)")
        }
        return try names.reduce(into: [:]) { fences, name in
            guard let peer = state.peer(named: name) else {
                let known = state.peers.values.map(\.name).sorted().joined(separator: ", ")
                throw GD2Error(
                    .invalid, "can't fence \(name): it is not a peer; peers: \(known)")
            }
            fences[peer.id] = peer.name
        }
    }

    /// For programs: who would have to be fenced.
    static func fields(_ refusal: Fencing.Refusal) -> [String: String] {
        guard case .unfenced(let holders) = refusal else { return [:] }
        return ["fence": holders.map(\.peer.description).joined(separator: ",")]
    }

    /// A node that just died has its lease of the store for some seconds: it might still take part.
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
                "can't fence \(names): this node does not reach it, but it is still connected to "
                    + "the store: see glustercli peer status on other nodes")
        }
    }
}
