import EventLoops
import GD2Error
import GlusterModel
import Logging
import Membership
import ServiceLifecycle
import StoreAPI
import StoreMirror
import Synchronization

/// This gd2-rest's lease in the store. Its locks expire with it. A lost session is replaced by one
/// with a new ID, so that work done under the old session is not attributed to the new one.
///
/// Each renewal puts load on the voters, so a node holds a session only while it needs one. In a
/// large cluster, a few more nodes hold standby sessions, and only nodes with a session take over a
/// dead node's work.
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

    private struct State {
        var current: Current?
        var usedAt: Duration?
        /// The number of running operations that need the session.
        var users = 0
        /// When and why the store last refused a session.
        var refusal: (at: Duration, why: GD2Error)?
        var hasReachedStore = false
    }

    private let store: any KeyValueStore
    private let mirror: StoreMirror
    private let log: Logger
    private let clock: ServiceClock
    private let keptFor: Duration
    private let timeout: Duration
    private let newID: @Sendable () -> IncarnationID
    private let state = Mutex(State())
    private let wakes = AsyncStream.makeStream(of: Void.self, bufferingPolicy: .bufferingNewest(1))

    /// `keptFor` is how long a session is kept after its last use. `timeout` is how long
    /// ``require()`` waits for a store that does not respond.
    init(
        store: any KeyValueStore, mirror: StoreMirror, log: Logger, clock: ServiceClock = .system,
        keptFor: Duration = Limits.sessionKeptFor, timeout: Duration = Limits.sessionAnswerWait,
        newID: @escaping @Sendable () -> IncarnationID = {
            var generator = SystemRandomNumberGenerator()
            return IncarnationID(using: &generator)
        }
    ) {
        self.store = store
        self.mirror = mirror
        self.log = log
        self.clock = clock
        self.keptFor = keptFor
        self.timeout = timeout
        self.newID = newID
    }

    /// Returns the current session, starting one if necessary. Throws if that fails, because
    /// changes need a session. Waits briefly after startup, and while the store is still reachable.
    func require() async throws(GD2Error) -> Current {
        let began = clock.now()
        repeat {
            let known = state.withLock { state in
                state.usedAt = clock.now()
                return state
            }
            if let session = known.current { return session }
            wakes.continuation.yield()
            if known.hasReachedStore, mirror.view.freshness != .current { break }
            let waited = clock.now() - began
            if let refusal = known.refusal, refusal.at > began, waited >= Limits.sessionWait {
                throw refusal.why
            }
            guard waited < timeout else { break }
        } while (try? await clock.sleep(Limits.sessionPoll)) != nil
        throw GD2Error(
            .unavailable,
            "the store is read-only while this node reconnects to etcd (its session expired); "
                + "try again shortly, or run glustercli cluster status"
        )
    }

    var now: Current? { state.withLock { $0.current } }

    /// Keeps the session open while `body` runs.
    func keeping<Value>(_ body: () async throws -> Value) async rethrows -> Value {
        state.withLock { $0.users += 1 }
        defer { state.withLock { ($0.users, $0.usedAt) = ($0.users - 1, clock.now()) } }
        return try await body()
    }

    /// Whether this node takes over the work of dead nodes.
    var takesOver: Bool { now != nil || Self.standing(mirror.view).wanted == 0 }

    /// If there is no session, waits for a view newer than `seen`, because new work appears in the
    /// store first.
    func waitWhileIdle(since seen: MirrorView) async {
        guard now == nil else { return }
        _ = try? await mirror.first(timeout: keptFor) { [number = seen.number] in
            $0.number != number
        }
    }

    /// Returns the number of nodes that should hold a standby session, and the total number of
    /// nodes.
    private static func standing(_ view: MirrorView) -> (wanted: Int, peers: Int) {
        let peers = view.identity.map { view.values.count(below: $0.keys.peers) } ?? 0
        return (ClusterPace(peers: peers).isLarge ? Limits.sessionsStanding : 0, peers)
    }

    private static func sessions(_ view: MirrorView) -> [KeyValue] {
        view.identity.map { view.values.below($0.keys.sessions) } ?? []
    }

    private var isUsed: Bool { state.withLock { isUsed($0) } }

    private func isUsed(_ state: State) -> Bool {
        state.users > 0 || state.usedAt.map { clock.now() - $0 < keptFor } == true
    }

    /// Returns when a session is needed. If there are too few standby sessions, a few random nodes
    /// start one each second.
    private func rest() async {
        while !Task.isCancelled, !isUsed {
            let view = mirror.view
            let (wanted, peers) = Self.standing(view)
            if Self.sessions(view).count < wanted, Int.random(in: 0..<peers) < wanted { return }
            let isCurrent = view.freshness == .current
            if isCurrent { state.withLock { $0.hasReachedStore = true } }
            let pause = isCurrent && wanted == 0 ? checkEvery : .seconds(1)
            let cancel = clock.after(pause) { self.wakes.continuation.yield() }
            defer { cancel() }
            for await _ in wakes.stream { break }
        }
    }

    private var checkEvery: Duration { keptFor / 10 }

    /// Releases the session at `key` if it is unused and enough older sessions exist.
    private func releaseIfSpare(_ key: String, _ view: MirrorView) -> Bool {
        guard !isUsed, let own = view.values[key] else { return false }
        let older = Self.sessions(view).count { $0.createRevision < own.createRevision }
        guard older >= Self.standing(view).wanted else { return false }
        // Check again under the lock, because a caller may have just obtained the session.
        return state.withLock { state in
            if !isUsed(state) { state.current = nil }
            return state.current == nil
        }
    }

    func run() async throws {
        await cancelWhenGracefulShutdown {
            while !Task.isCancelled {
                await self.rest()
                do { try await self.hold() } catch {
                    self.log.debug("failed to start session", metadata: ["error": "\(error)"])
                    // Nothing was changed yet, so the same request may work later.
                    let why = GD2Error(.unavailable, GD2Error(converting: error).message)
                    self.state.withLock { $0.refusal = (self.clock.now(), why) }
                }
                self.state.withLock { $0.current = nil }
                do { try await self.clock.sleep(.milliseconds(Limits.sessionRetryMs)) } catch {
                    return
                }
            }
        }
    }

    private func hold() async throws {
        let identity = try await store.identity()
        let ttl = mirror.view.isWideCluster ? Limits.wideSessionTTL : Limits.sessionTTL
        let lease = try await store.grantLease(ttl: ttl)
        let id = newID()
        let key = identity.keys.session(id)
        _ = try await store.txn(
            if: [.createRevision(key: key, equals: 0)],
            then: [
                .put(
                    key: key, value: try RecordCoding.encode(Stored(peer: identity.peer)),
                    lease: lease)
            ])
        state.withLock { ($0.current, $0.hasReachedStore) = (Current(id: id, lease: lease), true) }
        log.info("session started", metadata: ["session": "\(id)"])
        try await withThrowingTaskGroup { group in
            group.addTask {
                await self.clock.onLoop { await self.renew(lease, of: key) }
            }
            group.addTask { await self.leaving(identity.cluster, key) }
            group.addTask {
                repeat {
                    try await self.clock.sleep(self.checkEvery)
                } while !self.releaseIfSpare(key, self.mirror.view)
            }
            defer { group.cancelAll() }
            try await group.next()
        }
    }

    /// In a wide cluster, a failed renewal is repeated while the session exists. Other nodes would
    /// otherwise take over this node's jobs because of one slow voter.
    private func renew(_ lease: Int64, of key: String) async {
        repeat {
            try? await store.keepAlive(lease: lease)
            guard mirror.view.isWideCluster, mirror.view.values[key] != nil else { return }
        } while (try? await clock.sleep(Limits.renewalRetry)) != nil
    }

    /// Returns when this node has joined another cluster, where the lease does not exist, or when
    /// it no longer needs the session at `key`.
    private func leaving(_ cluster: ClusterID, _ key: String) async {
        var wasSeen = false
        for await view in mirror.changes() {
            let isHere = view.identity?.cluster == cluster
            if wasSeen && !isHere || releaseIfSpare(key, view) { return }
            wasSeen = isHere
        }
    }
}
