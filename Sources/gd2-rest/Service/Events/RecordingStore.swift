import EventLoops
import Feature
import GlusterModel
import StoreAPI
import StoreMirror
import StoreSchema
import Traces

/// The store, which keeps what a write means together with the write.
struct RecordingStore: KeyValueStore {
    let store: any KeyValueStore
    let mirror: StoreMirror
    let gates: FeatureGates
    /// What features' jobs mean when they are done, by their operations.
    let jobs: [String: FeatureEvent]
    private let tasks: [String: Feature.TaskEvents]
    private let clock = ServiceClock.system

    init(
        store: any KeyValueStore, mirror: StoreMirror, gates: FeatureGates, features: [Feature]
    ) {
        self.store = store
        self.mirror = mirror
        self.gates = gates
        tasks = features.reduce(into: [:]) { $0[$1.name] = $1.taskEvents }
        jobs = features.reduce(into: [:]) { $0.merge($1.events) { first, _ in first } }
    }

    func txn(
        if conditions: [Compare], then operations: [StoreAPI.Operation]
    ) async throws -> TxnResult {
        let recorded = try await events(conditions, operations)
        // No write that means something is near the limit.
        var all = operations
        if let recorded, all.count < StoreAPI.Limits.txnOperationsMax { all.append(recorded) }
        return try await traced("store write") { try await store.txn(if: conditions, then: all) }
    }

    private func events(
        _ conditions: [Compare], _ operations: [StoreAPI.Operation]
    ) async throws -> StoreAPI.Operation? {
        let view = mirror.view
        guard let identity = view.identity, operations.contains(where: { identity.keys.means($0) }),
            gates.isOpen(.events, at: view.values[identity.keys.schemaVersion])
        else { return nil }
        var meaning = ChangeMeaning(keys: identity.keys, operations: operations, jobs: jobs)
        meaning.tasks = tasks
        for key in meaning.compared {
            var known = view.values[key]
            // The view may be behind: what the write compares with is what it changes.
            let compared = conditions.compactMap { condition -> Int64? in
                if case .modRevision(key, let revision) = condition { revision } else { nil }
            }.first
            if let compared, compared != 0, known?.modRevision != compared {
                known = try await store.get(key)
            }
            meaning.before[key] = known?.value
        }
        let events = meaning.events
        guard !events.isEmpty else { return nil }
        return try identity.keys.putting(
            StoredEvents(atMs: clock.unixMs(), by: meaning.by, events: events), by: identity.peer)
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
