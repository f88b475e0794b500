import GD2Error
import GlusterModel
import Logging
import Membership
import ServiceClock
import ServiceLifecycle
import StoreAPI
import StoreMirror
import Synchronization

/// This gd2-rest's lease in the store. Its locks end with it. After a loss it gets a new session
/// with a new id, so that nothing done under the old one is mistaken for its own.
///
/// Each renewal costs the voters. In a large cluster only nodes that make changes have a session,
/// and a few others, which take over what a dead node left.
final class Session: Service {
    struct Current: Sendable {
        var id: IncarnationID
        var lease: Int64
    }

    /// The value of `sessions/<id>`.
    private struct Stored: Codable {
        var schema = 1
        /// The node of this gd2-rest.
        var peer: PeerID
    }

    private let store: any KeyValueStore
    private let mirror: StoreMirror
    private let log: Logger
    private let clock: ServiceClock
    private let newID: @Sendable () -> IncarnationID
    private let current = Mutex<Current?>(nil)
    private let wasHeld = Atomic(false)
    private let requiredAt = Mutex<Duration?>(nil)
    private let resting = Atomic(false)
    private let wakes = AsyncStream.makeStream(of: Void.self, bufferingPolicy: .bufferingNewest(1))

    init(
        store: any KeyValueStore, mirror: StoreMirror, log: Logger, clock: ServiceClock = .system,
        newID: @escaping @Sendable () -> IncarnationID = {
            var generator = SystemRandomNumberGenerator()
            return IncarnationID(using: &generator)
        }
    ) {
        self.store = store
        self.mirror = mirror
        self.log = log
        self.clock = clock
        self.newID = newID
    }

    /// The current session. Throws if there is none, since changes need one. Waits a moment after
    /// the start, and while the store still answers.
    func require() async throws(GD2Error) -> Current {
        requiredAt.withLock { $0 = clock.now() }
        for _ in 0..<Limits.sessionPolls {
            if let session = now { return session }
            wakes.continuation.yield()
            if wasHeld.load(ordering: .relaxed), mirror.view.freshness != .current { break }
            try? await clock.sleep(.milliseconds(Limits.sessionPollMs))
        }
        throw GD2Error(
            .unavailable,
            "the store is read-only: this node's lease in it is lost, and is asked for "
                + "again each moment (see glustercli cluster status)")
    }

    var now: Current? { current.withLock { $0 } }

    /// Whether it leaves the work of dead nodes to others.
    var isResting: Bool { resting.load(ordering: .relaxed) }

    /// Nil: this node needs its session whatever others have.
    private func others(_ view: MirrorView) -> (sessions: [KeyValue], peers: Int)? {
        let isUsed = requiredAt.withLock { $0.map { clock.now() - $0 < Limits.sessionUsedFor } }
        guard isUsed != true, let keys = view.identity?.keys else { return nil }
        let peers = view.values.count(below: keys.peers)
        guard ClusterPace(peers: peers).isLarge else { return nil }
        return (view.values.below(keys.sessions), peers)
    }

    /// Returns when a session is needed. Where one is missing, a few nodes a second step in.
    private func rest() async {
        defer { resting.store(false, ordering: .relaxed) }
        while !Task.isCancelled, let (sessions, peers) = others(mirror.view) {
            let wanted = Limits.sessionsStanding
            if sessions.count < wanted, Int.random(in: 0..<peers) < wanted { return }
            resting.store(true, ordering: .relaxed)
            let cancel = clock.after(.seconds(1)) { self.wakes.continuation.yield() }
            defer { cancel() }
            for await _ in wakes.stream { break }
        }
    }

    /// Whether enough older sessions stand.
    private func isSpare(_ key: String, _ view: MirrorView) -> Bool {
        guard let own = view.values[key], let sessions = others(view)?.sessions else {
            return false
        }
        return sessions.count { $0.createRevision < own.createRevision } >= Limits.sessionsStanding
    }

    func run() async throws {
        await cancelWhenGracefulShutdown {
            while !Task.isCancelled {
                await self.rest()
                do { try await self.hold() } catch {
                    self.log.debug("no session", metadata: ["error": "\(error)"])
                }
                self.current.withLock { $0 = nil }
                do { try await self.clock.sleep(.milliseconds(Limits.sessionRetryMs)) } catch {
                    return
                }
            }
        }
    }

    private func hold() async throws {
        let identity = try await store.identity()
        let lease = try await store.grantLease(ttl: Limits.sessionTTL)
        let id = newID()
        let key = identity.keys.session(id)
        _ = try await store.txn(
            if: [.createRevision(key: key, equals: 0)],
            then: [
                .put(
                    key: key, value: try RecordCoding.encode(Stored(peer: identity.peer)),
                    lease: lease)
            ])
        current.withLock { $0 = Current(id: id, lease: lease) }
        wasHeld.store(true, ordering: .relaxed)
        log.info("session", metadata: ["session": "\(id)"])
        try await withThrowingTaskGroup { group in
            group.addTask {
                await self.clock.onLoop { try? await self.store.keepAlive(lease: lease) }
            }
            group.addTask { await self.leaving(identity.cluster, key) }
            defer { group.cancelAll() }
            try await group.next()
        }
    }

    /// Returns when this node has joined another cluster, whose store doesn't know the lease, or
    /// when it can do without the session at `key`.
    private func leaving(_ cluster: ClusterID, _ key: String) async {
        var wasSeen = false
        for await view in mirror.changes() {
            let isHere = view.identity?.cluster == cluster
            if wasSeen && !isHere || isSpare(key, view) { return }
            wasSeen = isHere
        }
    }
}
