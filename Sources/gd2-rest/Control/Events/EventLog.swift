import FoundationEssentials
import GD2Error
import GlusterModel
import Logging
import RESTAPI
import ServiceLifecycle
import StoreAPI
import StoreMirror
import Synchronization

/// Serves the store's events, in order, to any number of readers.
final class EventLog: Service {
    private struct Entry {
        var revision: Int64
        var key: String
        var atMs: Int64
        var events: [EventInfo]
    }

    private struct State {
        /// Sorted by create revision.
        var entries: [Entry] = []
        /// The number and epoch of the entries' view. Revisions of different epochs are not
        /// comparable.
        var view: UInt64 = 0
        var epoch: Epoch?
        var readers: [Int: AsyncStream<Void>.Continuation] = [:]
        var readerNext = 0
        /// True if the entries match that view.
        var isKnown = false
        /// True if that view was current.
        var isCurrent = false
        var isStopping = false

        var end: Place {
            let last = entries.last
            return Place(revision: last?.revision ?? 0, epoch: epoch, last: last?.events.last?.id)
        }

        /// Optimized for the usual case, in which `new` is only appended and nothing is removed.
        mutating func replace(_ keys: Set<String>, by new: [Entry]) {
            let last = entries.last?.revision ?? 0
            let isAppended = new.count == keys.count && new.allSatisfy { $0.revision > last }
            if !isAppended { entries.removeAll { keys.contains($0.key) } }
            entries += new.sorted { $0.revision < $1.revision }
            if !isAppended { entries.sort { $0.revision < $1.revision } }
        }

        func place(after id: String) -> Place? {
            let entry = entries.last { $0.events.contains { $0.id == id } }
            // The same write may contain later events.
            return entry.map { Place(revision: $0.revision - 1, epoch: epoch, last: id) }
        }
    }

    private let store: any KeyValueStore
    private let mirror: StoreMirror
    private let log: Logger
    private let state = Mutex(State())

    init(store: any KeyValueStore, file: String, log: Logger) {
        self.store = store
        self.log = log
        mirror = StoreMirror(
            store: store, prefixes: { _ in [] }, newPrefixes: { [$0.events, $0.webhooks] },
            stateFile: file,
            log: log)
    }

    func run() async throws {
        try await withThrowingDiscardingTaskGroup { group in
            group.addTask { try await self.mirror.run() }
            group.addTask {
                await cancelWhenGracefulShutdown {
                    while (try? await Task.sleep(for: Limits.streamHeartbeat)) != nil {
                        self.notify()
                    }
                }
            }
            group.addTask {
                await cancelWhenGracefulShutdown {
                    for await view in self.mirror.changes() {
                        self.read(view)
                        await self.trim(view)
                    }
                }
                // Open streams would delay the shutdown.
                let readers = self.state.withLock { state in
                    state.isStopping = true
                    return Array(state.readers.values)
                }
                for reader in readers { reader.finish() }
            }
        }
    }

    /// All events and webhooks.
    var view: MirrorView { mirror.view }

    private func read(_ view: MirrorView) {
        guard let keys = view.identity?.keys else { return }
        state.withLock { state in
            let isSame = state.isKnown && state.epoch == view.identity?.epoch
            let changed = isSame ? view.keysChanged(since: state.view) : nil
            if let changed {
                let changed = Set(changed.filter { $0.hasPrefix(keys.events) })
                state.replace(
                    changed,
                    by: changed.compactMap { view.values[$0] }.compactMap { Self.entry($0, keys) })
            } else {
                state.entries = view.values.below(keys.events).compactMap { Self.entry($0, keys) }
                    .sorted { $0.revision < $1.revision }
            }
            state.view = view.number
            state.epoch = view.identity?.epoch
            state.isKnown = true
            state.isCurrent = view.freshness == .current
        }
        notify()
    }

    private func notify() {
        let readers = state.withLock { Array($0.readers.values) }
        for reader in readers { reader.yield() }
    }

    private static func entry(_ value: KeyValue, _ keys: StoreKeys) -> Entry? {
        guard let stored = try? RecordCoding.decode(StoredEvents.self, from: value.value) else {
            return nil
        }
        let origin = value.key.dropFirst(keys.events.count).prefix { $0 != "/" }
        let time = Date(timeIntervalSince1970: Double(stored.atMs) / 1_000)
            .formatted(Date.ISO8601FormatStyle(includingFractionalSeconds: true))
        // Earlier releases stored events without redaction.
        let events = stored.events.map { event in
            EventInfo(
                id: event.id, name: event.name, data: Redaction.event(event.data),
                origin: String(origin),
                timestamp: time, gluster: event.gluster, by: stored.by)
        }
        return Entry(
            revision: value.createRevision, key: value.key, atMs: stored.atMs, events: events)
    }

    // MARK: Readers

    /// A reader's position. The reader has received all events up to this revision of this epoch.
    struct Place: Sendable {
        var revision: Int64 = 0
        var epoch: Epoch?
        /// The ID of the last event received.
        var last: String?
    }

    /// Returns the position after event `id`, or nil if the event has expired or never existed.
    func place(after id: String) async throws(GD2Error) -> Place? {
        if let known = state.withLock({ $0.place(after: id) }) { return known }
        // The client may have received the event from another node, or this node has just started.
        guard await catchUp() else {
            throw GD2Error(
                .unavailable,
                "cannot find event \(id): this node has not received it yet, and the store "
                    + "(etcd) is unreachable"
            )
        }
        return state.withLock { $0.place(after: id) }
    }

    /// Returns the position after the latest known event.
    func end() async -> Place {
        if !state.withLock({ $0.isCurrent }) { await catchUp() }
        return state.withLock { $0.end }
    }

    /// Adds the events that the mirror has not delivered yet. Returns false if the store cannot be
    /// read.
    @discardableResult private func catchUp() async -> Bool {
        guard let identity = try? await store.identity(),
            let found = try? await store.list(prefix: identity.keys.events).values
        else { return false }
        let entries = found.compactMap { Self.entry($0, identity.keys) }
        state.withLock { state in
            if state.epoch != identity.epoch { state.entries = [] }
            let known = Set(state.entries.map(\.key))
            state.entries += entries.filter { !known.contains($0.key) }
            state.entries.sort { $0.revision < $1.revision }
            state.epoch = identity.epoch
            // The next view may not include all of these entries.
            state.isKnown = false
        }
        return true
    }

    func events(after place: Place) -> (events: [EventInfo], place: Place) {
        state.withLock { state in
            // After a recovery, resume from the last event. If it was rolled back, replay all
            // events.
            let isHere = place.epoch == state.epoch
            let place = isHere ? place : place.last.flatMap(state.place) ?? Place()
            var low = 0
            var high = state.entries.count
            while low < high {
                let middle = (low + high) / 2
                if state.entries[middle].revision <= place.revision {
                    low = middle + 1
                } else {
                    high = middle
                }
            }
            var events = state.entries[low...].flatMap(\.events)
            if let index = events.firstIndex(where: { $0.id == place.last }) {
                events.removeFirst(index + 1)
            }
            var end = state.end
            if end.revision < place.revision {
                (end.revision, end.last) = (place.revision, place.last)
            }
            return (events, end)
        }
    }

    /// Yields immediately, whenever there may be new events, and periodically as a heartbeat.
    /// Finishes at shutdown.
    func changes() -> AsyncStream<Void> {
        let (stream, continuation) = AsyncStream.makeStream(
            of: Void.self, bufferingPolicy: .bufferingNewest(1))
        let (id, isStopping) = state.withLock { state in
            state.readerNext += 1
            state.readers[state.readerNext] = continuation
            return (state.readerNext, state.isStopping)
        }
        continuation.yield()
        if isStopping { continuation.finish() }
        continuation.onTermination = { [weak self] _ in
            _ = self?.state.withLock { $0.readers.removeValue(forKey: id) }
        }
        return stream
    }

    // MARK: History

    /// Deletes old events. To avoid duplicate work, only the node that wrote the last event does
    /// so.
    private func trim(_ view: MirrorView) async {
        guard view.freshness == .current, let identity = view.identity else { return }
        let old = Int64(Date().timeIntervalSince1970 * 1_000) - Limits.eventsKeptMs
        let gone = state.withLock { state -> [String] in
            guard let last = state.entries.last,
                last.key.hasPrefix(identity.keys.events(by: identity.peer))
            else { return [] }
            let surplus = state.entries.count - Limits.eventsKept
            let isDue =
                surplus > Limits.eventsSurplus
                || state.entries.dropFirst(Limits.eventsSurplus).first.map { $0.atMs < old } == true
            guard isDue else { return [] }
            let aged = state.entries.prefix { $0.atMs < old }.count
            return state.entries.prefix(max(surplus, aged)).map(\.key)
        }
        for start in stride(from: 0, to: gone.count, by: StoreAPI.Limits.txnOperationsMax) {
            let part = gone.dropFirst(start).prefix(StoreAPI.Limits.txnOperationsMax)
            do { _ = try await store.txn(if: [], then: part.map { .delete(key: $0) }) } catch {
                log.debug("failed to trim events", metadata: ["error": "\(error)"])
                return
            }
        }
    }
}
