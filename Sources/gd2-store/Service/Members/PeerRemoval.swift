import GlusterModel
import Logging
import StoreAPI

/// The final step of removing a node.
struct PeerRemoval: Sendable {
    let node: NodeParts
    let liveness: Liveness
    let store: any KeyValueStore
    let holders: KeyHolders

    /// Deletes the keys of a leaving peer once it is not a member, and tells it to leave.
    func finish(unless isMember: (PeerID) -> Bool) async throws {
        let keys = node.state.keys
        for peer in node.peers.leaving where !isMember(peer) {
            let known = node.peers.peer(peer)
            if let known, liveness.of(peer).isReachable {
                // The node may already be down. If it comes back, it is notified then.
                try? await node.nodes.leave(known)
            }
            // A copy of the node's disk would still contain its CA keys.
            let had = try await holders.removal(of: peer, name: node.peers.name(of: peer))
            // The keys of these tables start with the peer ID.
            var operations = had.operations
            let tables = [
                "devices", "device-orders", "disk-rebuilds", "brick-counters", "reverted-bricks",
            ]
            for table in tables {
                operations.append(.deletePrefix(keys.featureSettings(table) + "\(peer)/"))
            }
            let result = try await store.txn(
                if: [had.unchanged],
                then: operations + [
                    .delete(key: keys.peer(peer)), .delete(key: keys.alive(peer)),
                    .deletePrefix(keys.reported(by: peer)), .delete(key: keys.leavingPeer(peer)),
                    .delete(key: keys.builds(of: peer)),
                    .put(key: keys.removedPeer(peer), value: Array("{\"schema\":1}".utf8)),
                ] + node.eventOperations(.peerRemoved, peer, name: known?.name ?? "\(peer)"))
            guard result.succeeded else { continue }
            node.log.notice("node removed", metadata: ["peer": "\(known?.name ?? "\(peer)")"])
        }
    }
}
