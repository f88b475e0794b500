import FoundationEssentials
import GD2Error
import GlusterModel
import StoreAPI
import StoreSchema
import X509

/// The part of a join that gives a lost node's peer ID to the joining machine. Everything that
/// refers to the node then stays valid.
struct Succession {
    let old: Peer
    let unchanged: [Compare]
    let operations: [StoreAPI.Operation]

    init(of id: PeerID, _ node: NodeParts, _ store: any KeyValueStore) async throws {
        let keys = node.state.keys
        guard let found = try await store.get(keys.peer(id)), !node.peers.leaving.contains(id)
        else { throw GD2Error(.notFound, "node \(id) does not exist; see glustercli peer list") }
        let old = try RecordCoding.decode(Peer.self, from: found.value)
        // Older versions would still accept the old machine's certificate.
        guard (node.schema.present ?? 0) >= FeatureGate.dependents.schema else {
            throw GD2Error(
                .conflict,
                "cannot replace node \(old.name) until all nodes are upgraded; "
                    + "see glustercli cluster version")
        }
        guard id != node.own, try await store.get(keys.alive(id)) == nil else {
            throw GD2Error(
                .conflict,
                "cannot replace node \(old.name): the store (etcd) is still receiving its "
                    + "heartbeats; power the old machine off, then try again",
                because: .busy)
        }
        // The old machine's disk may still have the CA keys.
        let had = try await KeyHolders(
            state: node.state, peers: node.peers, certificates: node.certificates,
            schema: node.schema, store: store
        ).removal(of: id, name: old.name)
        self.old = old
        unchanged = [
            .modRevision(key: found.key, equals: found.modRevision),
            .createRevision(key: keys.alive(id), equals: 0),
            .createRevision(key: keys.leavingPeer(id), equals: 0), had.unchanged,
        ]
        operations =
            had.operations + [
                .deletePrefix(keys.reported(by: id)),
                .put(key: keys.replacedMachine, value: Array("{\"schema\":1}".utf8)),
            ]
    }

    func record(on joining: Peer, roots: [Certificate]) -> Peer {
        Installation.record(
            of: old, on: joining, roots: roots, unixSeconds: Int64(Date().timeIntervalSince1970))
    }
}
