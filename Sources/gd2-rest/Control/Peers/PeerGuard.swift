import GD2Error
import GlusterModel
import StoreAPI
import StoreMirror

/// Prevents a node from being removed or entering maintenance while bricks are being added to it. A
/// removal or maintenance takes a lock, then checks for bricks. A change that adds bricks commits
/// only if the lock is free and the peer records that it checked still exist.
enum PeerGuard {
    static let object = "peers"
    /// etcd compares at most 128 keys in one Txn, and the volume's own keys use some of them.
    private static let peersMax = 100

    /// Returns the conditions for committing bricks on `peers`.
    static func conditions(for peers: Set<PeerID>, _ view: MirrorView) throws -> [Compare] {
        guard let keys = view.identity?.keys else { return [] }
        let records = try peers.sorted().prefix(peersMax).map { peer in
            let key = keys.peer(peer)
            guard let record = view.values[key] else {
                throw GD2Error(
                    .conflict,
                    "node \(peer) was removed from the cluster during this request; "
                        + "check glustercli peer list, then try again")
            }
            return Compare.createRevision(key: key, equals: record.createRevision)
        }
        return [.createRevision(key: keys.lock(object), equals: 0)] + records
    }

    /// Runs `body` while no bricks can be added to any node. The mirror includes all existing
    /// bricks.
    static func holding<Value>(
        _ runner: TransactionRunner, for operation: String, _ body: () async throws -> Value
    ) async throws -> Value {
        try await ObjectLock.holding(object, runner, for: operation, body)
    }
}
