import FoundationEssentials
import GlusterModel
import Membership
import StoreAPI
import StoreSchema

/// The store's record of which nodes have held CA keys. The leader's node updates it before it
/// sends keys to a node.
struct KeyHolders: Sendable {
    let state: StoreState
    let peers: PeerDirectory
    let certificates: ClusterCertificates
    let schema: SchemaGuard
    let store: any KeyValueStore

    private var keys: StoreKeys { state.keys }
    private var epoch: Epoch { state.identity.epoch }

    /// False while the cluster has nodes with an older version. Such a node may become the leader
    /// and send keys without recording it, so the records are unreliable until then.
    var isOpen: Bool {
        let gate = FeatureGate.caRotation.schema
        return min(schema.present ?? 0, schema.build.newest) >= gate
    }

    /// The CAs whose keys grant access now, or will once a rotation has started.
    private var current: Set<String> {
        get throws {
            let held = certificates.heldKeys
            return try trusted.union(held.now).union(held.next)
        }
    }

    /// The CAs that the nodes trust.
    var trusted: Set<String> {
        get throws {
            guard let known = try peers.rotation.map(KnownRotation.init) else {
                return ["node-ca", "peer-ca"].reduce(into: []) { all, name in
                    all.formUnion(certificates.fingerprints(certificates.roots(name)))
                }
            }
            let new = Set([known.rotation.new.node, known.rotation.new.member])
            guard known.phase != .done else { return new }
            return new.union(known.rotation.oldNode).union(known.rotation.oldMember)
        }
    }

    /// The CAs whose keys `peer` has held, according to this node's view.
    func had(by peer: PeerID) throws -> Set<String> {
        try KeyHolder.had(peers.holders[peer], in: epoch, of: current)
    }

    // MARK: Recording

    /// Must be called before this node's keys are sent to `peer`.
    func give(to peer: PeerID) async throws {
        guard isOpen else { return }
        let held = certificates.heldKeys
        let keys = held.now.union(held.next)
        guard KeyHolder.next(peers.holders[peer], keys: keys, in: epoch, retired: []) != nil
        else { return }
        try await note(peer, keys, retired: [])
    }

    /// Records the keys that nodes report, so that each node has a reliable record.
    func take(_ reported: [PeerID: Set<String>]) async throws {
        guard isOpen else { return }
        let retired = try retired
        let known = peers.holders
        let changes = reported.filter { peer, keys in
            KeyHolder.next(known[peer], keys: keys, in: epoch, retired: retired) != nil
        }
        for (peer, keys) in changes.prefix(Limits.holdersNoted) {
            try await note(peer, keys, retired: retired)
        }
    }

    /// The CAs that the last rotation replaced.
    private var retired: Set<String> {
        get throws {
            guard let known = try peers.rotation.map(KnownRotation.init), known.phase == .done
            else { return [] }
            let new = [known.rotation.new.node, known.rotation.new.member]
            return known.rotation.oldNode.union(known.rotation.oldMember).subtracting(new)
        }
    }

    private func note(_ peer: PeerID, _ has: Set<String>, retired: Set<String>) async throws {
        let key = keys.keyHolder(peer)
        guard let record = try await store.get(keys.peer(peer)) else { return }
        let found = try await store.get(key)
        // Treat an unreadable record as unknown.
        let known = found.flatMap {
            try? RecordCoding.decode(StoredKeyHolder.self, from: $0.value).holder
        }
        guard let next = KeyHolder.next(known, keys: has, in: epoch, retired: retired) else {
            return
        }
        let result = try await store.txn(
            if: [
                .modRevision(key: key, equals: found?.modRevision ?? 0),
                // Do not leave a record behind if the node was removed in the meantime.
                .createRevision(key: keys.peer(peer), equals: record.createRevision),
            ],
            then: [.put(key: key, value: RecordCoding.encode(StoredKeyHolder(next)))])
        guard result.succeeded else { throw StoreServiceError.holderChanged(peer) }
        try await peers.wait(for: result.revision)
    }

    // MARK: Removal

    /// The key-holder comparison and operations for the Txn that removes `peer`.
    func removal(
        of peer: PeerID, name: String
    ) async throws -> (unchanged: Compare, operations: [StoreAPI.Operation]) {
        let key = keys.keyHolder(peer)
        let found = try await store.get(key)
        let unchanged = Compare.modRevision(key: key, equals: found?.modRevision ?? 0)
        let forgotten = StoreAPI.Operation.delete(key: key)
        // With an external etcd, no node is a member and the CAs are never rotated.
        guard !state.isExternal else { return (unchanged, [forgotten]) }
        let known = found.flatMap {
            try? RecordCoding.decode(StoredKeyHolder.self, from: $0.value).holder
        }
        let had = try KeyHolder.had(known, in: epoch, of: current)
        // The node may have been removed before and then rejoined.
        let before = try await store.get(keys.removedHolder(peer)).map {
            try RecordCoding.decode(StoredRemovedHolder.self, from: $0.value).authorities
        }
        guard !had.isEmpty else { return (unchanged, [forgotten]) }
        let record = StoredRemovedHolder(
            name: name, removed: Int64(Date().timeIntervalSince1970),
            authorities: had.union(before ?? []))
        let value = try RecordCoding.encode(record)
        return (unchanged, [forgotten, .put(key: keys.removedHolder(peer), value: value)])
    }
}
