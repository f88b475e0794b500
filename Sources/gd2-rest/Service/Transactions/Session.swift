import GD2Error
import GlusterModel
import Logging
import ServiceClock
import ServiceLifecycle
import StoreAPI
import StoreMirror
import Synchronization

/// This gd2-rest's lease in the store. Its locks end with it. After a loss it gets a new session
/// with a new id, so that nothing done under the old one is mistaken for its own.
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
        for _ in 0..<Limits.sessionPolls {
            if let session = now { return session }
            if wasHeld.load(ordering: .relaxed), mirror.view.freshness != .current { break }
            try? await clock.sleep(.milliseconds(Limits.sessionPollMs))
        }
        throw GD2Error(
            .unavailable,
            "the store is read-only: this node's lease in it is lost, and is asked for "
                + "again each moment (see glustercli cluster status)")
    }

    var now: Current? { current.withLock { $0 } }

    func run() async throws {
        await cancelWhenGracefulShutdown {
            while !Task.isCancelled {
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
            group.addTask { try await self.store.keepAlive(lease: lease) }
            group.addTask { await self.leaving(identity.cluster) }
            defer { group.cancelAll() }
            try await group.next()
        }
    }

    /// Returns when this node has joined another cluster, whose store doesn't know the lease.
    private func leaving(_ cluster: ClusterID) async {
        var wasSeen = false
        for await view in mirror.changes() {
            let isHere = view.identity?.cluster == cluster
            if wasSeen, !isHere { return }
            wasSeen = isHere
        }
    }
}
