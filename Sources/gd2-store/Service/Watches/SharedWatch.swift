import EventLoops
import GRPCCore
import GlusterModel
import Metrics
import ServiceLifecycle
import StoreAPI
import Synchronization

/// This node's single etcd watch. All local followers of the store share it, each at its own pace,
/// and it starts on demand. If it fails and another route leads to the store, it resumes there
/// transparently. Otherwise all followers get the error, as with their own watches, and reconnect.
final class SharedWatch: Service {
    /// A follower's subscription. `changes` signals new changes or the end of the watch.
    struct Subscription {
        fileprivate let number: Int
        /// Subscriptions of the same run get the same change for a revision.
        let run: Int
        let changes: AsyncStream<Void>
    }

    private struct State {
        var window: WatchWindow?
        var epoch: UInt64 = 0
        /// Counts the runs of the watch. Each seat belongs to one run.
        var run = 0
        var isRunning = false
        /// Whether etcd has acknowledged this watch.
        var isOpen = false
        var failure: any Error = RPCError(
            code: .unavailable,
            message: "gd2-store stopped sending store changes (the watch was closed)")
        /// The highest revision that any follower needs in order to be up to date.
        var wanted: Int64 = 0
        var followers: [Int: AsyncStream<Void>.Continuation] = [:]
        var lastNumber = 0
    }

    private let source: any WatchSource
    private let state = Mutex(State())
    private let starts: AsyncStream<Void>
    private let starter: AsyncStream<Void>.Continuation
    /// Signals that a follower has started waiting for a revision.
    private let waits: AsyncStream<Void>
    private let waiter: AsyncStream<Void>.Continuation
    private let extensions = Batcher<Int64, Void>(sizeMax: 1)
    private let followers = Gauge(label: "gd2_store_followers")
    private let watches = Gauge(label: "gd2_store_watches")

    init(source: any WatchSource) {
        self.source = source
        (starts, starter) = AsyncStream.makeStream(of: Void.self)
        (waits, waiter) = AsyncStream.makeStream(
            of: Void.self, bufferingPolicy: .bufferingNewest(1))
    }

    func run() async throws {
        await cancelWhenGracefulShutdown {
            await withDiscardingTaskGroup { group in
                group.addTask { await self.nudge() }
                for await _ in self.starts { await onEventLoop { await self.watch() } }
                group.cancelAll()
            }
        }
        end(RPCError(code: .unavailable, message: "gd2-store is stopping"))
    }

    private func watch() async {
        watches.record(1)
        defer { watches.record(0) }
        var failures = 0
        while true {
            let (after, epoch) = state.withLock { state in
                state.isOpen = false
                return (state.window?.reached ?? 0, state.epoch)
            }
            do { try await source.watch(after: after, epoch: epoch) { self.take($0) } } catch {
                // Report a watch that never opened, an epoch change or a compaction to the
                // followers.
                let code = (error as? RPCError)?.code
                let (wasOpen, reached) = state.withLock { ($0.isOpen, $0.window?.reached ?? 0) }
                guard wasOpen, code != .outOfRange, code != .aborted, !Task.isCancelled,
                    await source.isReached
                else { return end(error) }
                // Back off, because the same failure may repeat indefinitely.
                failures = reached > after ? 0 : failures + 1
                if failures > 1 {
                    let pause = Limits.watchAgain * (1 << min(failures, Limits.watchDoublings))
                    try? await Task.sleep(for: pause)
                }
                // The store may have been restored meanwhile, and have a different history.
                do { _ = try await source.current(after: reached, epoch: epoch) } catch {
                    return end(error)
                }
            }
        }
    }

    /// Other users of the same etcd create revisions that produce no events for this cluster, so a
    /// follower that waits for such a revision would never finish. Writing an event unblocks it.
    private func nudge() async {
        for await _ in waits {
            while let wanted = awaited {
                do { try await Task.sleep(for: Limits.watchNudgeAfter) } catch { return }
                // If this fails, the watch fails too.
                if awaited == wanted { try? await source.makeEvent() }
            }
        }
    }

    /// The revision that a follower is still waiting for, or nil if all are up to date.
    private var awaited: Int64? {
        state.withLock { state in
            let isBehind = state.isRunning && state.wanted > (state.window?.reached ?? 0)
            return isBehind ? state.wanted : nil
        }
    }

    private func take(_ changes: [Change]) {
        let followers = state.withLock { state in
            state.isOpen = true
            for change in changes { state.window?.append(change) }
            return Array(state.followers.values)
        }
        for follower in followers { follower.yield() }
    }

    private func end(_ error: any Error) {
        let followers = state.withLock { state in
            state.isRunning = false
            state.run += 1
            state.failure = error
            // The revisions after the window were compacted, so start a new window.
            if (error as? RPCError)?.code == .outOfRange { state.window = nil }
            return Array(state.followers.values)
        }
        for follower in followers { follower.yield() }
    }

    /// Subscribes a follower that has everything up to `after`, while the store is at `current`.
    /// Starts the watch if necessary. Returns nil if the follower must catch up first.
    func subscribe(after: Int64, current: Int64, epoch: UInt64) -> Subscription? {
        let (changes, continuation) = AsyncStream.makeStream(
            of: Void.self, bufferingPolicy: .bufferingNewest(1))
        let (subscription, starts) = state.withLock { state -> (Subscription?, Bool) in
            if !state.isRunning { prepare(&state, after: after, current: current, epoch: epoch) }
            guard state.epoch == epoch, let window = state.window, after >= window.floor else {
                return (nil, false)
            }
            let starts = !state.isRunning
            state.isRunning = true
            state.wanted = starts ? current : max(state.wanted, current)
            state.lastNumber += 1
            state.followers[state.lastNumber] = continuation
            followers.record(state.followers.count)
            return (
                Subscription(number: state.lastNumber, run: state.run, changes: changes), starts
            )
        }
        if starts { starter.yield() }
        if subscription != nil { waiter.yield() }
        return subscription
    }

    /// Keeps the existing window if it has the same history and covers `after`.
    private func prepare(
        _ state: inout State, after: Int64, current: Int64, epoch: UInt64
    ) {
        if state.epoch == epoch, let window = state.window, window.reached <= current,
            after >= window.floor
        {
            return
        }
        state.epoch = epoch
        state.window = WatchWindow(
            after: after, revisionsMax: Limits.watchRevisions, bytesMax: Limits.watchBytes)
    }

    /// Like ``WatchWindow/changes(after:below:)``, but throws the error that ended the watch.
    func changes(after revision: Int64, below prefixes: [String]?, _ subscription: Subscription)
        throws -> [Change]?
    {
        try state.withLock { state in
            guard state.run == subscription.run, let window = state.window else {
                throw state.failure
            }
            return window.changes(after: revision, below: prefixes)
        }
    }

    func leave(_ subscription: Subscription) {
        state.withLock { state in
            state.followers[subscription.number] = nil
            followers.record(state.followers.count)
        }
    }

    /// Loads the changes after `after` into the window, so that etcd sends them once instead of
    /// once for each node. Throws OUT_OF_RANGE if they do not fit.
    func extend(backTo after: Int64, epoch: UInt64) async throws {
        state.withLock { $0.window?.bytesMax = Limits.feedWindowBytes }
        guard after < floor else { return }
        try await extensions.submit(after) { _ in
            guard let window = state.withLock({ $0.window }), after < window.floor, !window.isFull,
                window.reached - after <= Limits.watchRevisions
            else { return }
            let older = try await history(after: after, through: window.floor, epoch: epoch)
            state.withLock { if $0.epoch == epoch { $0.window?.prepend(older) } }
        }
        guard after >= floor else { throw Self.tooFarBehind }
    }

    static let tooFarBehind = RPCError(
        code: .outOfRange, message: "the node is too far behind, and must reload its cache")

    private struct Loaded: Error {}

    private func history(after: Int64, through last: Int64, epoch: UInt64) async throws
        -> WatchWindow
    {
        let older = Mutex(
            WatchWindow(
                after: after, revisionsMax: Limits.watchRevisions, bytesMax: Limits.feedWindowBytes)
        )
        do {
            try await source.watch(after: after, epoch: epoch) { changes in
                try older.withLock { older in
                    for change in changes { older.append(change) }
                    if older.reached >= last { throw Loaded() }
                }
            }
        } catch is Loaded {}
        return older.withLock { $0 }
    }

    /// The oldest revision from which a follower can subscribe.
    var floor: Int64 { state.withLock { $0.window?.floor ?? 0 } }
}
