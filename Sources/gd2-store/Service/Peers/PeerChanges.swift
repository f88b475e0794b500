import FoundationEssentials
import GD2Error
import GlusterModel
import Membership
import StoreAPI

/// Adds, edits and removes nodes.
struct PeerChanges: Sendable {
    let node: NodeParts
    let store: any KeyValueStore
    let acceptance: JoinAcceptance
    let tokens: JoinTokens
    let liveness: Liveness
    let observer: MemberObserver
    let holders: KeyHolders

    private var keys: StoreKeys { node.state.keys }

    // MARK: Edit

    func edit(
        _ peer: PeerID, name: String, addresses: [String], metadata: [String: String],
        removed: [String]
    ) async throws {
        if let invalid = addresses.first(where: { HostAddress($0) == nil }) {
            throw GD2Error(
                .invalid, "invalid address \(invalid.debugDescription): \(HostAddress.expected)")
        }
        guard name.isEmpty || Peer.isValid(name: name) else {
            throw GD2Error(.invalid, "invalid name \(name.debugDescription): \(Peer.expectedName)")
        }
        if !addresses.isEmpty, let known = node.peers.peer(peer) {
            try await PeerAddressCheck(node: node, liveness: liveness).check(
                addresses, of: known)
        }
        for _ in 0..<5 {
            guard let found = try await store.get(keys.peer(peer)) else {
                throw GD2Error(.notFound, "node \(peer) does not exist")
            }
            var record = try RecordCoding.decode(Peer.self, from: found.value)
            let other = node.peers.peers.values.first { other in
                other.id != peer
                    && (other.name == name || !Set(other.addresses).isDisjoint(with: addresses))
            }
            if let other {
                throw GD2Error(
                    .conflict, "the name or address is already used by node \(other.name)")
            }
            if !name.isEmpty { record.name = name }
            if !addresses.isEmpty {
                let ports = record.clientAddresses.compactMap { $0.split(separator: ":").last }
                record.addresses = addresses
                record.clientAddresses = addresses.map { "\($0):\(ports.first ?? "24007")" }
                // Keeps the node from overwriting these addresses.
                record.hasSetAddresses = true
            }
            if !name.isEmpty { record.metadata["_name"] = "set" }
            record.metadata.merge(metadata) { _, new in new }
            for key in removed { record.metadata[key] = nil }
            let result = try await store.txn(
                if: [.modRevision(key: keys.peer(peer), equals: found.modRevision)],
                then: [
                    .put(
                        key: keys.peer(peer),
                        value: RecordCoding.encode(record, updating: found.value))
                ])
            if result.succeeded { return }
        }
        throw GD2Error(.conflict, "node \(peer) is being modified by another request; try again")
    }

    // MARK: Remove

    /// Marks a node as leaving and waits until the leader has removed it.
    func remove(_ peer: PeerID, force: Bool, isDryRun: Bool) async throws -> String {
        guard let known = node.peers.peer(peer) else {
            throw GD2Error(.notFound, "node \(peer) does not exist; see glustercli peer list")
        }
        guard node.peers.peers.count > 1 else {
            throw GD2Error(
                .conflict, "cannot remove \(known.name): it is the only node in the cluster")
        }
        let began = ContinuousClock.now
        while let refusal = refusal(removing: known, force: force) {
            let isInDoubt = isInDoubt(peer) && ContinuousClock.now - began < Limits.doubt
            guard isInDoubt else { throw refusal }
            try await Task.sleep(for: .milliseconds(200))
        }
        let fate = try keysText(of: peer, isDryRun: isDryRun)
        if isDryRun { return "\(known.name) would be removed from the cluster\(fate)" }
        let revision = try await store.txn(
            if: [],
            then: [
                .put(
                    key: keys.leavingPeer(peer),
                    value: RecordCoding.encode(StoredLeaving(force: force)))
            ]
        ).revision
        try await node.peers.wait(for: revision)
        // A node that removes itself restarts, so it cannot report completion.
        if peer == node.own { return "\(known.name) is leaving the cluster\(fate)" }
        try await waitUntilGone(known)
        return "\(known.name) was removed from the cluster\(fate)"
    }

    /// Describes what happens to the CA keys that the node held.
    private func keysText(of peer: PeerID, isDryRun: Bool) throws -> String {
        guard !node.state.isExternal else {
            guard node.peers.isMember(peer) else { return "" }
            return
                "; keep the node's disk secure, because it held the CA key for traffic between "
                + "nodes (TCP port 24008). That CA cannot be rotated in a cluster "
                + "that uses an external etcd"
        }
        guard try !holders.had(by: peer).isEmpty else { return "" }
        return "; the node held the cluster's CA keys, so the CAs "
            + "\(isDryRun ? "would be" : "will be") rotated automatically"
    }

    private func refusal(removing peer: Peer, force: Bool) -> GD2Error? {
        let seen = liveness.of(peer.id)
        guard peer.id == node.own || seen.isReachable || force else {
            return GD2Error(
                .unavailable,
                "cannot remove \(peer.name): it is unreachable (\(seen.message)); start the node, "
                    + "or use --force if it is permanently gone",
                because: .unreachable
            )
        }
        return quorumRefusal(removing: peer, force: force).map { GD2Error(.conflict, $0) }
    }

    /// Whether a refusal may be transient. If the node was seen moments ago, the cause may be a
    /// lost probe, a busy node or a restarting etcd.
    private func isInDoubt(_ peer: PeerID) -> Bool {
        var unreachable = node.peers.members.members
            .filter { !liveness.isServing($0.peer, $0.id) }.map(\.peer)
        if !liveness.of(peer).isReachable { unreachable.append(peer) }
        return unreachable.contains { peer in
            liveness.of(peer).lastSeen.map { ContinuousClock.now - $0 < Limits.doubt } ?? false
        }
    }

    private func quorumRefusal(removing peer: Peer, force: Bool) -> String? {
        guard node.state.isExternal else {
            return MembershipPlan.refusal(
                removing: peer.id, members: observer.stored, candidates: observer.candidates,
                force: force)
        }
        let direct = node.peers.members.members.map(\.peer)
        guard direct == [peer.id] else { return nil }
        return
            "cannot remove \(peer.name): it is the only node that connects to the external etcd; "
            + "set etcd-endpoints in gd2-store.toml on another node first"
    }

    private func waitUntilGone(_ peer: Peer) async throws {
        let end = ContinuousClock.now + Limits.removal
        while ContinuousClock.now < end {
            if !node.peers.knows(peer.id) { return }
            try await Task.sleep(for: .milliseconds(100))
        }
        throw GD2Error(
            .timedOut,
            "timed out waiting for \(peer.name) to leave the cluster; the removal continues in "
                + "the background (see glustercli cluster members)"
        )
    }
}
