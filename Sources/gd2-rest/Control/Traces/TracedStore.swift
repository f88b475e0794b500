import GlusterModel
import StoreAPI
import Traces

/// The store, with a span for each write that is part of a trace.
struct TracedStore: KeyValueStore {
    let store: any KeyValueStore

    func txn(
        if conditions: [Compare], then operations: [StoreAPI.Operation]
    ) async throws -> TxnResult {
        try await traced("store write") { try await store.txn(if: conditions, then: operations) }
    }

    func identity() async throws -> StoreIdentity { try await store.identity() }
    func list(prefix: String) async throws -> RangeResult { try await store.list(prefix: prefix) }
    func get(_ key: String) async throws -> KeyValue? { try await store.get(key) }
    func watch(
        prefixes: [String], after revision: Int64, in epoch: Epoch,
        _ body: @Sendable (Change) async throws -> Void
    ) async throws { try await store.watch(prefixes: prefixes, after: revision, in: epoch, body) }
    func grantLease(ttl: Duration) async throws -> Int64 { try await store.grantLease(ttl: ttl) }
    func keepAlive(lease: Int64) async throws { try await store.keepAlive(lease: lease) }
    func revokeLease(_ lease: Int64) async throws { try await store.revokeLease(lease) }
}
