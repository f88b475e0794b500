import EventLoops
import GlusterModel
import Logging
import ServiceLifecycle
import StoreAPI
import StoreMirror
import Synchronization

/// Runs on the voters of a large cluster. Keeps the `alive/<peer>` keys of all nodes that check in
/// here on one lease, so that etcd renews one lease per voter instead of one per node.
final class HeldCheckIns: Service {
    private struct Node {
        /// Rounds since the last check-in. Rounds take longer on a busy voter, which also reads
        /// check-ins late.
        var idleSeconds = 0
        /// The last write of its key by this voter.
        var written: Write?
    }

    private struct Write {
        var revision: Int64
        /// The store and revision of this voter's view just before the write.
        var store: StoreIdentity?
        var seen: Int64

        /// False after a restore, because the view may then never reach the discarded write.
        func isOnItsWay(to view: MirrorView) -> Bool {
            view.identity == store && view.revision >= seen && view.revision < revision
        }
    }

    private struct State {
        var nodes: [PeerID: Node] = [:]
        var lease: (id: Int64, renewed: ContinuousClock.Instant)?
    }

    private let store: any KeyValueStore
    private let keys: StoreKeys
    private let view: @Sendable () -> MirrorView
    private let renew: @Sendable (Int64) async throws -> Int64
    private let log: Logger
    private let now: Now
    private let isOverloaded: @Sendable () -> Bool
    private let writes = Batcher<String, Int64>(sizeMax: Limits.batchMax)
    private let state = Mutex(State())
    private let arrivals = AsyncStream.makeStream(
        of: Void.self, bufferingPolicy: .bufferingNewest(1))

    /// `view` must include `alive/`. `renew` returns the seconds that a lease has left.
    init(
        store: any KeyValueStore, keys: StoreKeys, view: @escaping @Sendable () -> MirrorView,
        renew: @escaping @Sendable (Int64) async throws -> Int64, log: Logger,
        now: @escaping Now = { .now }, isOverloaded: @escaping @Sendable () -> Bool = { false }
    ) {
        self.isOverloaded = isOverloaded
        self.store = store
        self.keys = keys
        self.view = view
        self.renew = renew
        self.log = log
        self.now = now
    }

    /// Returns when the store shows `peer` as alive for its next ten seconds.
    func take(from peer: PeerID) async throws {
        let (written, isFirst) = state.withLock { state in
            let isFirst = state.nodes.isEmpty
            state.nodes[peer, default: Node()].idleSeconds = 0
            return (state.nodes[peer]?.written, isFirst)
        }
        // The node sends its next check-in only after the response to this one.
        defer { state.withLock { $0.nodes[peer]?.idleSeconds = 0 } }
        if isFirst { arrivals.continuation.yield() }
        let lease = try await lastingLease()
        let (key, view) = (keys.alive(peer), view())
        // The node's previous voter may have written the key late, or deleted it.
        guard written?.isOnItsWay(to: view) != true, view.values[key]?.lease != lease else {
            return
        }
        let revision = try await writes.submit(key) { keys in
            let lease = try await lastingLease()
            // etcd rejects a Txn that writes a key twice.
            return try await store.txn(
                if: [], then: Set(keys).map { .put(key: $0, value: CheckIn.value, lease: lease) }
            ).revision
        }
        let write = Write(revision: revision, store: view.identity, seen: view.revision)
        state.withLock { $0.nodes[peer]?.written = write }
    }

    /// Has no timeout, because the calling node sets its own.
    private func lastingLease() async throws -> Int64 {
        let age = Duration.seconds(Limits.heldTTLSeconds - Limits.aliveTTLSeconds)
        while true {
            if let lease = state.withLock({ $0.lease }), now() - lease.renewed < age {
                return lease.id
            }
            try await Task.sleep(for: Limits.heldLeaseWait)
        }
    }

    func run() async throws {
        await cancelWhenGracefulShutdown { [self] in
            for await _ in arrivals.stream {
                while state.withLock({ !$0.nodes.isEmpty }) {
                    do { try await round() } catch {
                        log.debug("failed to renew check-ins", metadata: ["error": "\(error)"])
                    }
                    do { try await Tick.next(every: .seconds(1)) } catch { return }
                }
            }
        }
    }

    /// A voter that cannot delete the keys of unresponsive nodes lets its lease expire, unless it
    /// is overloaded. A slow deletion would then mark all its other nodes as dead.
    func round() async throws {
        let isOverloaded = isOverloaded()
        let limit = isOverloaded ? Limits.overloadedTTLSeconds : Limits.aliveTTLSeconds
        let (unreachable, lease) = state.withLock { state in
            for peer in state.nodes.keys { state.nodes[peer]?.idleSeconds += 1 }
            let unreachable = state.nodes.filter { $0.value.idleSeconds >= limit }
            return (Array(unreachable.keys), state.lease?.id)
        }
        if isOverloaded { try await keep(lease) }
        if !unreachable.isEmpty { try await drop(unreachable, from: lease) }
        if !isOverloaded { try await keep(lease) }
    }

    private func keep(_ lease: Int64?) async throws {
        let began = now()
        if let lease, try await renew(lease) > 0 {
            return state.withLock { $0.lease = (lease, began) }
        }
        state.withLock { $0.lease = nil }
        let new = try await store.grantLease(ttl: .seconds(Limits.heldTTLSeconds))
        state.withLock { $0.lease = (new, began) }
    }

    /// Keeps the key of a node that has moved to another voter, because it is on another lease.
    private func drop(_ unreachable: [PeerID], from lease: Int64?) async throws {
        let wanted = Set(unreachable.map(keys.alive))
        let held = try await store.list(prefix: keys.alive).values.filter {
            $0.lease == lease && wanted.contains($0.key)
        }
        let most = StoreAPI.Limits.txnOperationsMax
        for start in stride(from: 0, to: held.count, by: most) {
            let part = held.dropFirst(start).prefix(most)
            let result = try await store.txn(
                if: part.map { .modRevision(key: $0.key, equals: $0.modRevision) },
                then: part.map { .delete(key: $0.key) })
            guard result.succeeded else { return }
        }
        state.withLock { state in
            for peer in unreachable where state.nodes[peer]?.idleSeconds != 0 {
                state.nodes[peer] = nil
            }
        }
    }
}
