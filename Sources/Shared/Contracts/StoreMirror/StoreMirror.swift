public import EventLoops
public import Logging
public import ServiceLifecycle
public import StoreAPI
import Synchronization

/// Maintains a ``MirrorView`` of some prefixes. It loads the last view from its cache file, watches
/// the store from that revision, reloads after a compaction or an epoch change, and saves the file
/// after changes. It retries forever.
public final class StoreMirror: Service {
    private struct State {
        var view: MirrorView
        var subscribers: [Int: Subscriber] = [:]
        var subscriberNext = 0
        var waiters: [Int: Waiter] = [:]
        var waiterNext = 0
        /// The store's revision when the watch was opened: until it is reached the view is stale.
        var target: Int64 = 0
        /// When the watch was last known to have caught up, in this run.
        var currentAt: Duration?
        /// True once a lost connection has been logged, so that the reconnection is logged too.
        var isLost = false
        /// Prefixes that the running gd2-store denies access to.
        var refused: Set<String> = []
        /// The keys that changed since the file was written; nil if any key may have.
        var unsaved: Set<String>?
    }

    private struct Subscriber {
        var views: AsyncStream<MirrorView>.Continuation
        /// Whether a view that only has a higher revision is of interest.
        var wantsRevisions: Bool
    }

    private struct Waiter {
        var condition: @Sendable (MirrorView) -> Bool
        var found: CheckedContinuation<MirrorView, any Error>
        var cancelTimer: @Sendable () -> Void
    }

    private let store: any KeyValueStore
    private let prefixes: @Sendable (StoreKeys) -> [String]
    private let newPrefixes: @Sendable (StoreKeys) -> [String]
    private let file: ViewFile
    private let log: Logger
    private let clock: ServiceClock
    private let state: Mutex<State>
    /// Bytes that may be appended to the file before it is rewritten. Locked during each write.
    private let appendBudget = Mutex(0)
    private let writeWait: Duration
    private let maySave: @Sendable (MirrorView) -> Bool

    /// `newPrefixes` are prefixes that the previous release's gd2-store denies access to; they are
    /// skipped while that release runs on this node. `stateFile` caches the last view, and is
    /// ignored if damaged or missing. `writeWait` is the timeout of ``see(_:)``, long enough for a
    /// busy host.
    /// The file keeps the previous view for as long as `maySave` returns false.
    public init(
        store: any KeyValueStore, prefixes: @escaping @Sendable (StoreKeys) -> [String],
        newPrefixes: @escaping @Sendable (StoreKeys) -> [String] = { _ in [] },
        stateFile: String, log: Logger, clock: ServiceClock = .system,
        writeWait: Duration = .seconds(8),
        maySave: @escaping @Sendable (MirrorView) -> Bool = { _ in true }
    ) {
        self.maySave = maySave
        self.writeWait = writeWait
        self.store = store
        self.prefixes = prefixes
        self.newPrefixes = newPrefixes
        self.log = log
        self.clock = clock
        file = ViewFile(path: stateFile) { prefixes($0) + newPrefixes($0) }
        var view = MirrorView()
        do { view = try file.load() ?? view } catch {
            log.warning(
                "failed to read the store cache",
                metadata: ["file": "\(stateFile)", "error": "\(error)"])
        }
        view.number = 1
        state = Mutex(State(view: view))
    }

    /// The newest view. Its age keeps growing while the store is unreachable.
    public var view: MirrorView {
        state.withLock { state in
            var view = state.view
            if view.freshness != .current {
                view.freshness = .stale(age: state.currentAt.map { clock.now() - $0 })
            }
            return view
        }
    }

    /// Whether the watch has been uninterrupted since a current view with this
    /// ``MirrorView/losses`` count.
    public func isCurrent(losses: Int) -> Bool {
        state.withLock { $0.view.freshness == .current && $0.view.losses == losses }
    }

    /// Yields the present view, then each newer view with different contents. A slow reader skips
    /// intermediate views.
    public func changes() -> AsyncStream<MirrorView> { views(wantsRevisions: false) }

    /// Like ``changes()``, but also yields views that differ only in their revision.
    public func views() -> AsyncStream<MirrorView> { views(wantsRevisions: true) }

    private func views(wantsRevisions: Bool) -> AsyncStream<MirrorView> {
        let (stream, continuation) = AsyncStream.makeStream(
            of: MirrorView.self, bufferingPolicy: .bufferingNewest(1))
        let id = state.withLock { state in
            state.subscriberNext += 1
            state.subscribers[state.subscriberNext] = Subscriber(
                views: continuation, wantsRevisions: wantsRevisions)
            continuation.yield(state.view)  // There is no reader yet, so this wakes no task.
            return state.subscriberNext
        }
        continuation.onTermination = { [weak self] _ in
            self?.state.withLock { $0.subscribers[id] = nil }
        }
        return stream
    }

    /// The first view that has `revision`; throws `StoreError.timedOut` after `timeout`.
    public func wait(for revision: Int64, timeout: Duration) async throws -> MirrorView {
        try await first(timeout: timeout) { $0.revision >= revision }
    }

    /// Waits up to `writeWait` for the view to include this program's write at `revision`.
    public func see(_ revision: Int64) async throws {
        _ = try await wait(for: revision, timeout: writeWait)
    }

    /// The first view that `condition` holds for; throws `StoreError.timedOut` after `timeout`.
    public func first(
        timeout: Duration, where condition: @escaping @Sendable (MirrorView) -> Bool
    ) async throws -> MirrorView {
        let now = view
        if condition(now) { return now }
        let id = state.withLock { state in
            state.waiterNext += 1
            return state.waiterNext
        }
        return try await withTaskCancellationHandler {
            try await withCheckedThrowingContinuation { found in
                state.withLock { state in
                    let cancel = clock.after(timeout) {
                        self.wake(id, with: .failure(StoreError.timedOut))
                    }
                    state.waiters[id] = Waiter(
                        condition: condition, found: found, cancelTimer: cancel)
                }
                // Catch an update or a cancellation that came before the waiter was registered.
                let now = view
                if condition(now) { wake(id, with: .success(now)) }
                if Task.isCancelled { wake(id, with: .failure(CancellationError())) }
            }
        } onCancel: {
            wake(id, with: .failure(CancellationError()))
        }
    }

    /// Resumes a waiter at most once.
    private func wake(_ id: Int, with result: Result<MirrorView, any Error>) {
        let waiter = state.withLock { $0.waiters.removeValue(forKey: id) }
        waiter?.cancelTimer()
        waiter?.found.resume(with: result)
    }

    public func run() async throws {
        try await cancelWhenGracefulShutdown {
            try await withThrowingDiscardingTaskGroup { group in
                group.addTask { await self.persistChanges() }
                group.addTask { await self.clock.onLoop { await self.followForEver() } }
            }
        }
        save()
    }

    private func followForEver() async {
        var pauseMs = Limits.retryMinMs
        while !Task.isCancelled {
            let began = clock.now()
            do { try await follow() } catch { lost(error) }
            if clock.now() - began > .seconds(5) { pauseMs = Limits.retryMinMs }
            do { try await clock.sleep(.milliseconds(pauseMs)) } catch { return }
            pauseMs = min(pauseMs * 2, Limits.retryMaxMs)
        }
    }

    /// Follows the store until the watch ends, which it always does by throwing.
    private func follow() async throws {
        let identity = try await store.identity()
        // The identity is available even before the store is reachable.
        state.withLock { state in
            let known = state.view.identity?.epoch ?? identity.epoch
            state.view.laterEpoch = identity.epoch > known ? identity.epoch : nil
        }
        let target = try await store.list(prefix: identity.keys.epoch).revision
        let known = state.withLock { state in
            state.target = target
            return state.view
        }
        let refused = try await refusedPrefixes(identity.keys)
        let isOther = state.withLock { $0.refused != refused }
        if isOther || known.identity != identity || known.revision == 0 {
            try await relist(identity, without: refused)
        }
        let from = state.withLock { $0.view.revision }
        let isChecked = Mutex(refused.isEmpty)
        do {
            // If the epoch has changed since the keys were listed, the watch fails to open.
            try await store.watch(
                prefixes: followed(identity.keys), after: from, in: identity.epoch
            ) { change in
                self.apply(change)
                guard !isChecked.withLock({ $0 }) else { return }
                // Upgrading gd2-store ends the watch, unless it happened just before the watch
                // opened.
                guard try await self.refusedPrefixes(identity.keys) == refused else {
                    throw StoreError.unavailable("a different version of gd2-store is now running")
                }
                isChecked.withLock { $0 = true }
            }
        } catch let error as StoreError {
            switch error {
            case .compacted, .epochChanged:
                try await relist(try await store.identity(), without: refused)
            case .unavailable, .timedOut, .denied, .invalid: throw error
            }
        }
    }

    private func refusedPrefixes(_ keys: StoreKeys) async throws -> Set<String> {
        var refused: Set<String> = []
        for prefix in newPrefixes(keys) {
            do { _ = try await store.get(prefix) } catch StoreError.denied {
                refused.insert(prefix)
            }
        }
        return refused
    }

    private func followed(_ keys: StoreKeys) -> [String] {
        let refused = state.withLock { $0.refused }
        return prefixes(keys) + newPrefixes(keys).filter { !refused.contains($0) }
    }

    private func relist(
        _ identity: StoreIdentity, without refused: Set<String>
    ) async throws {
        var values = MirroredValues()
        var revision: Int64?
        let all = prefixes(identity.keys) + newPrefixes(identity.keys)
        for prefix in all where !refused.contains(prefix) {
            let range = try await store.list(prefix: prefix)
            for value in range.values { values[value.key] = value }
            // The watch begins at the oldest of the revisions and repeats what is already known.
            revision = min(revision ?? range.revision, range.revision)
        }
        let listed = MirrorView(
            identity: identity, revision: revision ?? 0, values: values,
            freshness: .stale(age: .zero))
        // The file must never claim a prefix that is missing from its view.
        state.withLock { $0.refused.formUnion(refused) }
        publish(changed: nil) { $0 = listed }
        state.withLock { $0.refused = refused }
        log.info(
            "loaded all keys from the store",
            metadata: ["keys": "\(values.count)", "store.revision": "\(listed.revision)"])
    }

    private func apply(_ change: Change) {
        publish(changed: change.puts.map(\.key) + change.deletes) { view in
            // A list may be newer than where the watch began: what it repeats changes nothing.
            for key in change.deletes where view.values[key]?.modRevision ?? 0 <= change.revision {
                view.values[key] = nil
            }
            for value in change.puts
            where view.values[value.key]?.modRevision ?? 0 <= value.modRevision {
                view.values[value.key] = value
            }
            view.revision = max(view.revision, change.revision)
        }
    }

    /// `changed` lists the keys that `update` changes; nil means all of them.
    private func publish(changed: [String]?, _ update: (inout MirrorView) -> Void) {
        let (view, waiters, readers, isBack) = state.withLock { state in
            let (number, losses) = (state.view.number, state.view.losses)
            var recent = state.view.recent
            let wasCurrent = state.view.freshness == .current
            update(&state.view)
            if state.view.revision >= state.target {
                state.view.freshness = .current
                state.currentAt = clock.now()
            }
            let isNotable =
                changed?.isEmpty != true || wasCurrent != (state.view.freshness == .current)
            (state.view.number, state.view.losses) = (isNotable ? number + 1 : number, losses)
            if changed == nil { recent.forget() }
            if let changed { state.unsaved?.formUnion(changed) } else { state.unsaved = nil }
            if let changed, isNotable { recent.add(changed, number: number + 1) }
            state.view.recent = recent
            let isBack = state.isLost && state.view.freshness == .current
            if isBack { state.isLost = false }
            let readers = state.subscribers.values.filter { isNotable || $0.wantsRevisions }
            return (state.view, state.waiters, readers, isBack)
        }
        // Outside the lock: waking a task blocks on its canceller, which may be waiting for this
        // lock.
        for (id, waiter) in waiters where waiter.condition(view) { wake(id, with: .success(view)) }
        for reader in readers { reader.views.yield(view) }
        if isBack { log.notice("connection to the store restored") }
    }

    private func lost(_ error: any Error) {
        guard !Task.isCancelled else { return }
        let wasCurrent = state.withLock { state in
            let was = state.view.freshness == .current
            if was {
                state.currentAt = clock.now()
                state.view.freshness = .stale(age: .zero)
                state.view.losses += 1
                state.isLost = true
            }
            return was
        }
        if wasCurrent {
            log.warning("connection to the store lost", metadata: ["error": "\(error)"])
        }
    }

    /// Writes the file `Limits.persistEveryMs` after a change, so that waiters get the change
    /// first. Retries until the write succeeds.
    private func persistChanges() async {
        var saved: (number: UInt64, revision: Int64)?
        var pause = Duration.milliseconds(Limits.persistEveryMs)
        for await view in views() where view.identity != nil {
            if let saved, saved.number == view.number,
                view.revision - saved.revision < Limits.persistRevisions
            {
                continue
            }
            repeat {
                do { try await clock.sleep(pause) } catch { return }
            } while !maySave(self.view)
            var newest = self.view
            let began = clock.now()
            var isWritten = save()
            let took = clock.now() - began
            pause = max(
                .milliseconds(Limits.persistEveryMs),
                min(took * Limits.persistPause, .milliseconds(Limits.persistEveryMaxMs)))
            let hasFailed = !isWritten
            while !isWritten {
                let pause = Duration.milliseconds(Limits.persistRetryMs)
                do { try await clock.sleep(pause) } catch { return }
                newest = self.view
                isWritten = save(isRetry: true)
            }
            if hasFailed { log.notice("store cache written", metadata: ["file": "\(file.path)"]) }
            saved = (newest.number, newest.revision)
        }
    }

    /// Writes `view` or a successor to the file now, regardless of `maySave`. Logs a failure.
    public func persist(_ view: MirrorView) { save(including: view) }

    /// A failed retry is only logged at debug level.
    @discardableResult
    private func save(including needed: MirrorView? = nil, isRetry: Bool = false) -> Bool {
        appendBudget.withLock { budget in
            let (view, changed) = state.withLock { state -> (MirrorView, Set<String>?) in
                if let needed, !state.view.continues(needed.identity, from: needed.revision) {
                    state.unsaved = nil
                    return (needed, nil)
                }
                defer { state.unsaved = [] }
                return (state.view, state.unsaved)
            }
            let left = exchange(&budget, with: 0)
            guard let keys = view.identity?.keys else { return true }
            guard needed != nil || maySave(view) else { return false }
            do {
                budget = try file.save(
                    view, of: followed(keys), changed: changed, appendBudget: left)
            } catch {
                log.log(
                    level: isRetry ? .debug : .error, "failed to write the store cache",
                    metadata: ["file": "\(file.path)", "error": "\(error)"])
                return false
            }
            return true
        }
    }
}
