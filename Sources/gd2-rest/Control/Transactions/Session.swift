import EventLoops
import GD2Error
import GlusterModel
import Logging
import Membership
import ServiceLifecycle
import StoreAPI
import StoreMirror
import Synchronization

/// This gd2-rest's lease in the store. Its locks end with it. After a loss it gets a new session
/// with a new id, so that nothing done under the old one is mistaken for its own.
///
/// Each renewal costs the voters, so a node has a session only while it uses one. In a large
/// cluster a few others have one too: they alone take over what a dead node left.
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
        /// Work that needs the session for as long as it runs.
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

    /// `keptFor`: how long a session stays after its last use. `timeout`: how long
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

    /// The current session, which is started if there is none. Throws if that fails, since changes
    /// need one. Waits a moment after the start, and while the store still answers.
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
            "the store is read-only: this node's lease in it is lost, and is asked for "
                + "again each moment (see glustercli cluster status)")
    }

    var now: Current? { state.withLock { $0.current } }

    /// The session is not given up as unused while `body` runs.
    func keeping<Value>(_ body: () async throws -> Value) async rethrows -> Value {
        state.withLock { $0.users += 1 }
        defer { state.withLock { ($0.users, $0.usedAt) = ($0.users - 1, clock.now()) } }
        return try await body()
    }

    /// Whether this node takes over the work of dead ones.
    var takesOver: Bool { now != nil || Self.standing(mirror.view).wanted == 0 }

    /// Without a session, new work shows in the store first: waits for a view after `seen`.
    func waitWhileIdle(since seen: MirrorView) async {
        guard now == nil else { return }
        _ = try? await mirror.first(timeout: keptFor) { [number = seen.number] in
            $0.number != number
        }
    }

    /// How many nodes should have a session without using it, and of how many.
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

    /// Returns when a session is needed. Where one is missing, a few nodes a second step in.
    private func rest() async {
        while !Task.isCancelled, !isUsed {
            let view = mirror.view
            let (wanted, peers) = Self.standing(view)
            if Self.sessions(view).count < wanted, Int.random(in: 0..<peers) < wanted { return }
            let isCurrent = view.freshness == .current
            if isCurrent { state.withLock { $0.hasReachedStore = true } }
            let pause = isCurrent && wanted == 0 ? lookEvery : .seconds(1)
            let cancel = clock.after(pause) { self.wakes.continuation.yield() }
            defer { cancel() }
            for await _ in wakes.stream { break }
        }
    }

    private var lookEvery: Duration { keptFor / 10 }

    /// Gives up the session at `key` if it is unused and enough older ones stand.
    private func giveUpIfSpare(_ key: String, _ view: MirrorView) -> Bool {
        guard !isUsed, let own = view.values[key] else { return false }
        let older = Self.sessions(view).count { $0.createRevision < own.createRevision }
        guard older >= Self.standing(view).wanted else { return false }
        // Nobody may have got it meanwhile.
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
                    self.log.debug("no session", metadata: ["error": "\(error)"])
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
        state.withLock { ($0.current, $0.hasReachedStore) = (Current(id: id, lease: lease), true) }
        log.info("session", metadata: ["session": "\(id)"])
        try await withThrowingTaskGroup { group in
            group.addTask {
                await self.clock.onLoop { try? await self.store.keepAlive(lease: lease) }
            }
            group.addTask { await self.leaving(identity.cluster, key) }
            group.addTask {
                repeat {
                    try await self.clock.sleep(self.lookEvery)
                } while !self.giveUpIfSpare(key, self.mirror.view)
            }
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
            if wasSeen && !isHere || giveUpIfSpare(key, view) { return }
            wasSeen = isHere
        }
    }
}
