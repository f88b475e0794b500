import GlusterModel
import StoreAPI
import StoreMirror

/// A program's route to the store, over the simulated network.
struct StoreRoute: KeyValueStore {
    private static let timeout = Duration.seconds(3)
    let world: World
    let run: Run

    func identity() -> StoreIdentity {
        StoreIdentity(
            cluster: Store.keys.cluster, peer: world.nodes[run.node].peer, epoch: Epoch(1))
    }

    func list(prefix: String) async throws -> RangeResult {
        try await ask {
            RangeResult(
                values: $0.values.below(prefix).sorted { $0.key < $1.key }, revision: $0.revision)
        }
    }

    func get(_ key: String) async throws -> KeyValue? { try await ask { $0.values[key] } }

    func txn(if conditions: [Compare], then operations: [StoreAPI.Operation]) async throws
        -> TxnResult
    {
        let mutations = world.mutations
        return try await ask {
            try $0.txn(conditions.filter(mutations.keeps), operations.filter(mutations.keeps))
        }
    }

    func watch(
        prefixes: [String], after start: Int64, in epoch: Epoch,
        _ body: @Sendable (Change) async throws -> Void
    ) async throws {
        let isWatched = { (key: String) in prefixes.contains(where: key.hasPrefix) }
        var seen = start
        while true {
            let changes = try await persisting { try await self.changes(after: seen) }
            if changes.isEmpty, seen == start {
                try await body(Change(revision: seen, puts: [], deletes: []))
            }
            for change in changes {
                seen = change.revision
                try await body(
                    Change(
                        revision: seen, puts: change.puts.filter { isWatched($0.key) },
                        deletes: change.deletes.filter(isWatched)))
            }
        }
    }

    func grantLease(ttl: Duration) async throws -> Int64 {
        try await ask { $0.grant(ttl, now: world.now) }
    }

    func keepAlive(lease: Int64) async throws {
        while try await persisting({ try await ask { $0.keepAlive(lease, now: world.now) } }) {
            try await run.sleep(.seconds(2))
        }
        throw StoreError.invalid("no lease \(lease)")
    }

    func revokeLease(_ lease: Int64) async throws { try await ask { $0.revoke(lease) } }

    /// A stream outlives one lost message.
    private func persisting<Value>(_ body: () async throws -> Value) async throws -> Value {
        do { return try await body() } catch { return try await body() }
    }

    /// Returns the changes after `revision`, waiting up to a second if there are none.
    private func changes(after revision: Int64) async throws -> [Change] {
        try await call { store, reply in
            var isAnswered = false
            let answer = {
                guard !exchange(&isAnswered, with: true) else { return }
                reply(Array(store.changes[Int(revision)...]))
            }
            guard store.revision == revision else { return answer() }
            store.watchers.append(answer)
            world.scheduler.after(.seconds(1), answer)
        }
    }

    private func ask<Reply: Sendable>(_ query: @escaping (Store) throws -> Reply) async throws
        -> Reply
    {
        try await call { store, reply in reply(Result { try query(store) }) }.get()
    }

    /// Sends a request to the leader. A request that timed out may have run, or may still run.
    private func call<Reply: Sendable>(
        _ handle: @escaping (Store, @escaping (Reply) -> Void) -> Void
    ) async throws -> Reply {
        guard let leader = world.etcd.leader else {
            try await run.sleep(world.scheduler.ms(1...20))
            throw StoreError.unavailable("no leader")
        }
        let reply: Reply? = try await run.wait { completion in
            world.call(
                from: run, to: leader, timeout: Self.timeout,
                find: {
                    world.etcd.leads(leader, world)
                        ? (world.store, Run(node: leader, in: world)) : nil
                },
                handle: handle, completion: completion)
        }
        guard let reply else { throw StoreError.timedOut }
        return reply
    }
}
