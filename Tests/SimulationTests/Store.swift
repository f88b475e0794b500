import GlusterModel
import StoreAPI
import StoreMirror
import StoreSchema
import Transaction

/// What etcd holds: keys, their history, and leases.
final class Store {
    static let keys = StoreKeys(cluster: ClusterID(high: 1, low: 1))
    private(set) var values = MirroredValues()
    /// One for each revision, from 1.
    private(set) var changes: [Change] = []
    /// Called once, at the next change.
    var watchers: [() -> Void] = []
    private var leases: [Int64: (ttl: Duration, end: Duration)] = [:]
    private var leaseLast: Int64 = 0
    private let history: History

    init(history: History, peers: [PeerID], locksFirst: Bool) throws {
        self.history = history
        let schema = StoredSchemaVersion(locksFirst ? 1 : SuiteBuild.current.newest)
        let records = try peers.map { id in
            let peer = Peer(
                id: id, name: "n\(id.low)", addresses: ["n\(id.low)"], clientAddresses: [])
            return StoreAPI.Operation.put(
                key: Self.keys.peer(id), value: try RecordCoding.encode(peer))
        }
        _ = try txn(
            [], records + [.put(key: Self.keys.schemaVersion, value: RecordCoding.encode(schema))])
    }

    var revision: Int64 { Int64(changes.count) }

    func txn(_ conditions: [Compare], _ operations: [StoreAPI.Operation]) throws -> TxnResult {
        guard conditions.allSatisfy(holds) else {
            return TxnResult(succeeded: false, revision: revision)
        }
        var change = Change(revision: revision + 1, puts: [], deletes: [])
        for operation in operations {
            switch operation {
            case .put(let key, let value, let lease):
                guard lease == 0 || leases[lease] != nil else {
                    throw StoreError.invalid("no lease \(lease)")
                }
                change.puts.append(
                    KeyValue(
                        key: key, value: value,
                        createRevision: values[key]?.createRevision ?? change.revision,
                        modRevision: change.revision, lease: lease))
            case .delete(let key): if values[key] != nil { change.deletes.append(key) }
            case .deletePrefix(let prefix): change.deletes += values.below(prefix).map(\.key)
            }
        }
        if !change.puts.isEmpty || !change.deletes.isEmpty { commit(change) }
        return TxnResult(succeeded: true, revision: revision)
    }

    private func holds(_ condition: Compare) -> Bool {
        switch condition {
        case .createRevision(let key, let expected): values[key]?.createRevision ?? 0 == expected
        case .modRevision(let key, let expected): values[key]?.modRevision ?? 0 == expected
        }
    }

    private func commit(_ change: Change) {
        for key in change.deletes { values[key] = nil }
        for value in change.puts { values[value.key] = value }
        changes.append(change)
        history.written(change)
        for watcher in exchange(&watchers, with: []) { watcher() }
    }

    // MARK: Leases

    func grant(_ ttl: Duration, now: Duration) -> Int64 {
        leaseLast += 1
        leases[leaseLast] = (ttl, now + ttl)
        return leaseLast
    }

    func keepAlive(_ lease: Int64, now: Duration) -> Bool {
        leases[lease] = leases[lease].map { ($0.ttl, now + $0.ttl) }
        return leases[lease] != nil
    }

    /// Renews every lease, as a new leader does.
    func renewAll(now: Duration) { leases = leases.mapValues { ($0.ttl, now + $0.ttl) } }

    func expire(now: Duration) {
        for lease in leases.filter({ $0.value.end <= now }).keys.sorted() { revoke(lease) }
    }

    func revoke(_ lease: Int64) {
        leases[lease] = nil
        _ = try? txn([], values.all.filter { $0.lease == lease }.map { .delete(key: $0.key) })
    }

    // MARK: Decoded contents

    var volumes: [Volume] {
        let identity = StoreIdentity(
            cluster: Self.keys.cluster, peer: PeerID(high: 0, low: 1), epoch: Epoch(1))
        return Array(ClusterState(MirrorView(identity: identity, values: values)).volumes.values)
    }

    var journals: [TransactionRecord] { records(below: Self.keys.transactions) }
    var pendingCleanups: [PendingCleanup] { records(below: Self.keys.pendingCleanups) }

    private func records<Record: Decodable>(below prefix: String) -> [Record] {
        values.below(prefix).compactMap { try? RecordCoding.decode(Record.self, from: $0.value) }
    }
}
