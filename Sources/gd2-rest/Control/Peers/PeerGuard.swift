import GD2Error
import GlusterModel
import StoreAPI
import StoreMirror

/// Keeps a peer from being removed, or stopped for a maintenance, while bricks are put on it: who
/// does that holds a lock, and looks for bricks when it has it; who puts bricks somewhere commits
/// only while nobody holds it and the peers are those that were looked at.
enum PeerGuard {
    static let object = "peers"
    /// etcd compares no more than 128 keys in one Txn; the volume's own are some of them.
    private static let peersMax = 100

    /// What has to hold when bricks on `peers` are committed.
    static func conditions(for peers: Set<PeerID>, _ view: MirrorView) throws -> [Compare] {
        guard let keys = view.identity?.keys else { return [] }
        let records = try peers.sorted().prefix(peersMax).map { peer in
            let key = keys.peer(peer)
            guard let record = view.values[key] else {
                throw GD2Error(.conflict, "peer \(peer) was just removed: try again")
            }
            return Compare.createRevision(key: key, equals: record.createRevision)
        }
        return [.createRevision(key: keys.lock(object), equals: 0)] + records
    }

    /// Runs `body` while no bricks can be put on any peer, with a view that has all that were.
    static func holding<Value>(
        _ runner: TransactionRunner, for operation: String, _ body: () async throws -> Value
    ) async throws -> Value {
        try await ObjectLock.holding(object, runner, for: operation, body)
    }
}
