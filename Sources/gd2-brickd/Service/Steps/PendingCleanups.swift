import Daemon
import EventLoops
import GlusterModel
import Logging
import ServiceLifecycle
import StoreAPI
import StoreMirror
import Transaction

/// Runs the cleanups that transactions deferred while this node was down, and removes their
/// records. Retries on failure.
struct PendingCleanups: Service {
    private let store: any KeyValueStore
    private let mirror: StoreMirror
    private let steps: StepRunner
    private let log: Logger
    private let clock: ServiceClock
    private let views: AsyncStream<MirrorView>
    private let continuation: AsyncStream<MirrorView>.Continuation

    init(
        store: any KeyValueStore, mirror: StoreMirror, steps: StepRunner, log: Logger,
        clock: ServiceClock = .system
    ) {
        self.store = store
        self.mirror = mirror
        self.steps = steps
        self.log = log
        self.clock = clock
        (views, continuation) = AsyncStream.makeStream(
            of: MirrorView.self, bufferingPolicy: .bufferingNewest(1))
    }

    /// The records for `peer`, ordered by key. Skips those that only a later version can read.
    static func of(_ peer: PeerID, in view: MirrorView) -> [PendingCleanup] {
        guard let prefix = view.identity?.keys.pendingCleanups(of: peer) else { return [] }
        return view.values.below(prefix)
            .sorted { $0.key < $1.key }
            .compactMap { try? RecordCoding.decode(PendingCleanup.self, from: $0.value) }
            .filter { $0.peer == peer }
    }

    /// Called with each view after it has been applied to the bricks, so that no process of a
    /// deleted volume is left.
    func see(_ view: MirrorView) {
        // A stale view may contain work that is already done.
        guard view.freshness == .current else { return }
        continuation.yield(view)
    }

    func run() async throws {
        await cancelWhenGracefulShutdown {
            for await view in views { await clean(view) }
        }
    }

    private func clean(_ view: MirrorView) async {
        guard let identity = view.identity else { return }
        let left = Self.of(identity.peer, in: view)
        guard !left.isEmpty else { return }
        var isDone = true
        for pendingCleanup in left {
            do {
                try await steps.clean(pendingCleanup)
                FailPoint.pass("brickd-left-cleaned")
                let key = identity.keys.pendingCleanup(
                    pendingCleanup.transaction, step: pendingCleanup.number, of: identity.peer)
                _ = try await store.txn(if: [], then: [.delete(key: key)])
            } catch {
                isDone = false
                log.warning(
                    "deferred cleanup failed",
                    metadata: [
                        "txn": "\(pendingCleanup.transaction)",
                        "volume": "\(pendingCleanup.step.arguments.name)",
                        "error": "\(error)",
                    ])
            }
        }
        guard !isDone else { return }
        do { try await clock.sleep(Limits.cleanupRetry) } catch { return }
        see(mirror.view)
    }
}
