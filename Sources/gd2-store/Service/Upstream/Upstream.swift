import EtcdAPI
import EventLoops
import FoundationEssentials
import GRPCCore
import GRPCNIOTransportHTTP2Posix
import GlusterModel
import Logging
import Membership
import ServiceLifecycle
import StoreAPI
import SwiftProtobuf
import Synchronization

/// The route to the store: the local etcd or an external endpoint if possible, otherwise another
/// node's etcd through its gd2-store. The route is checked twice a second, and less often while it
/// is idle.
final class Upstream: Service, StoreRoute {
    typealias Client = RouteConnections.Client

    private let ends: RouteConnections
    let peers: PeerDirectory
    let store: StoreState
    private let now: Now
    private let searchClock: ServiceClock
    private let log: Logger
    let state: Mutex<RouteState>
    /// Whether this node runs a member at all.
    private let runsMember: @Sendable () async -> Bool

    init(
        _ ends: RouteConnections, peers: PeerDirectory, store: StoreState, log: Logger,
        now: @escaping Now = { .now }, searchClock: ServiceClock = .system,
        runsMember: @escaping @Sendable () async -> Bool
    ) {
        self.ends = ends
        self.peers = peers
        self.store = store
        self.log = log
        self.now = now
        self.searchClock = searchClock
        self.runsMember = runsMember
        state = Mutex(RouteState(route: ends.direct[0].route, client: ends.direct[0].client))
    }

    var client: Client { state.withLock { $0.client } }
    var kv: Etcdserverpb_KV.Client<Transport> { .init(wrapping: client) }
    var watch: Etcdserverpb_Watch.Client<Transport> { .init(wrapping: client) }
    var lease: Etcdserverpb_Lease.Client<Transport> { .init(wrapping: client) }
    /// Whether the last check reached a store with quorum.
    var answers: Bool { state.withLock { $0.answers } }
    /// Whether the store is reachable directly rather than through another node.
    var answersDirectly: Bool { state.withLock { $0.answers && $0.route.isDirect } }
    /// The delay before a failed call is retried.
    var retryPause: Duration { peers.pace.search(after: 2) / 5 }
    private var calls: Int { state.withLock { $0.calls } }
    private var isWaitedFor: Bool { state.withLock { $0.users.hasCalls } }
    var hasCheckedRoute: Bool { state.withLock { $0.hasCheckedRoute } }

    func run() async throws {
        await cancelWhenGracefulShutdown {
            async let _ = self.followHosts()
            var failures = 0
            while !Task.isCancelled {
                let seen = (changes: self.store.changes.number, calls: self.calls)
                await self.refreshUnlessFed()
                let pace = self.peers.pace
                failures = self.answers ? 0 : failures + 1
                let isMember = await self.runsMember()
                // Members are few, and other nodes get their changes from them.
                let pause = pace.search(after: isMember ? 0 : failures)
                // Add jitter, so that the nodes do not all retry at once.
                let offset = failures > 0 && pace.isLarge ? pause * .random(in: 0..<1.0) : .zero
                let quiet = isMember ? Limits.quietOwnCheck : pace.quietCheck
                let isQuiet = { @Sendable in
                    self.answers && self.store.changes.number == seen.changes
                        && self.calls == seen.calls && !self.isWaitedFor
                }
                do {
                    if isQuiet() {
                        try await Tick.next(
                            every: Limits.reconcileEvery,
                            skipping: Int(quiet / Limits.reconcileEvery) - 1, while: isQuiet)
                    } else {
                        try await Tick.next(every: pause, offset: offset)
                    }
                } catch { return }
            }
        }
    }

    // MARK: Finding the store

    /// Checks the store now, for a caller whose stream failed. Switches routes if necessary.
    var answersNow: Bool {
        get async {
            let (route, client, answers) = state.withLock { ($0.route, $0.client, $0.answers) }
            guard answers else { return false }
            if !peers.pace.isCrowded, await reaches(client, route) != nil { return true }
            await findAnother(than: route, hasOwn: runsMember(), within: Limits.urgentSearch)
            return self.answers
        }
    }

    /// Switches to a route through another node, if there is one, before the local etcd restarts.
    /// Then waits briefly for etcd's running calls to finish.
    func leaveOwn() async {
        guard state.withLock({ $0.route }) == .own else { return }
        guard let found = await first(of: throughOthers) else { return }
        let now = now()
        state.withLock { state in
            (state.route, state.client, state.epoch) = (found.route, found.client, found.epoch)
            state.ownTriedAt = now
        }
        log.info("connected to the store", metadata: ["route": "\(found.route)"])
        try? await Task.sleep(for: Limits.lastAnswers)
    }

    func noteWatchMessage() {
        let now = now()
        state.withLock { $0.fedAt = now }
    }

    /// Every node that joins or returns would otherwise make all other nodes check their routes.
    func refreshUnlessFed() async {
        let (now, pace, isOneOfMany) = (now(), peers.pace, peers.isOneOfMany)
        let isNeeded = state.withLock { state in
            if pace.isCrowded, isOneOfMany, state.isProvenByFeed(now: now, quiet: pace.quietCheck) {
                return false
            }
            state.checked = (now, state.calls)
            return true
        }
        if isNeeded { await refresh() }
    }

    /// Checks the current route, and switches to another if it no longer leads to the store.
    func refresh() async {
        let now = now()
        let (route, client, triedAt) = state.withLock { ($0.route, $0.client, $0.ownTriedAt) }
        let hasOwn = await runsMember()
        let ownIsDue = triedAt.map { now - $0 > Limits.ownEtcdEvery } ?? true
        if !route.isDirect, hasOwn, ownIsDue {
            state.withLock { $0.ownTriedAt = now }
            // Running calls finish on the old route.
            if let found = await first(of: ends.direct, within: peers.pace.timeout) {
                return take(found, after: route, onlyStreamsEnd: true)
            }
        }
        // In a crowded cluster, the search starts with the current route.
        if !peers.pace.isCrowded, !route.isDirect || hasOwn,
            let epoch = await reaches(client, route)
        {
            return take(Found(route: route, client: client, epoch: epoch), after: route)
        }
        await findAnother(than: route, hasOwn: hasOwn)
    }

    private func followHosts() async {
        await withDiscardingTaskGroup { group in
            for await (peer, event) in ends.hostEvents {
                switch event {
                // The long wait for a busy voter must not delay the response to a failed host.
                case .connected: group.addTask { await self.handle(event, of: peer) }
                case .unreachable: await handle(event, of: peer)
                }
            }
        }
    }

    /// In a large cluster, checks are rare and have long timeouts, so they are slow to detect a
    /// failed voter or the end of a partition.
    func handle(_ event: HostMonitor.Event, of peer: PeerID) async {
        guard peers.pace.isLarge else { return }
        let (route, answers) = state.withLock { ($0.route, $0.answers) }
        switch event {
        case .unreachable:
            guard answers, route == .through(peer) else { return }
            let others = throughOthers.filter { $0.route != route }
            guard !peers.pace.isCrowded else {
                let current = throughOthers.filter { $0.route == route }
                return await choose(
                    from: others + current, after: route, within: Limits.urgentSearch)
            }
            if let found = await first(of: others) { return take(found, after: route) }
            // The reads fail if they are running when a new leader is elected.
            await findAnother(than: route, hasOwn: runsMember())
        case .connected:
            guard !answers, hasCheckedRoute, peers.otherVoters.contains(peer) else { return }
            let voter = throughOthers.filter { $0.route == .through(peer) }
            if let found = await first(of: voter) {
                take(found, after: route)
            }
        }
    }

    private func findAnother(than route: Route, hasOwn: Bool, within limit: Duration? = nil) async {
        var candidates: [RouteConnections.End] = []
        if hasOwn { candidates += ends.direct.filter { $0.route != route } }
        // Include the current route, because its connection may have been replaced.
        candidates += throughOthers
        if peers.pace.isCrowded {
            let current = ((hasOwn ? ends.direct : []) + candidates).filter { $0.route == route }
            candidates = current + candidates.filter { $0.route != route }
        }
        await choose(
            from: candidates, after: route, within: limit ?? (hasOwn ? Limits.memberSearch : nil))
    }

    private func choose(
        from candidates: [RouteConnections.End], after route: Route, within limit: Duration?
    ) async {
        let successes = state.withLock { $0.successes }
        if let found = await first(of: candidates, within: limit) {
            return take(found, after: route)
        }
        let (isNotable, ended) = state.withLock { state in
            guard state.route == route, state.successes == successes else {
                return (false, [RouteUsers.End]())
            }
            let was = state.answers
            (state.answers, state.hasCheckedRoute) = (false, true)
            // A single etcd may only be waiting for its disk, and can still respond. One of several
            // may have forwarded a call to a dead leader, and would be slow to report that.
            return (was, state.users.end(onlyStreams: peers.otherVoters.isEmpty))
        }
        for one in ended { one.finish() }
        if isNotable {
            store.changes.happened()
            log.warning("connection to the store lost", metadata: ["route": "\(route)"])
        }
    }

    private var throughOthers: [RouteConnections.End] {
        peers.otherVoters.shuffled().compactMap { peer in
            peers.peer(peer).flatMap(ends.through).map { (.through(peer), $0) }
        }
    }

    /// A route that leads to the store.
    private struct Found {
        var route: Route
        var client: Client
        var epoch: Epoch
    }

    /// Returns the first candidate that responds. A crowded cluster prefers earlier candidates, and
    /// `limit` shortens its long wait.
    private func first(
        of candidates: [RouteConnections.End], within limit: Duration? = nil
    ) async -> Found? {
        let attempt = { @Sendable (end: RouteConnections.End) in
            await self.reaches(end.client, end.route).map {
                Found(route: end.route, client: end.client, epoch: $0)
            }
        }
        let pace = peers.pace
        guard !pace.isCrowded else {
            let limit = limit ?? pace.slowVoter
            // Every candidate gets its attempt, even if all earlier ones hang.
            let delay = min(pace.nextVoter, limit / max(1, candidates.count))
            return await StaggeredSearch(delay: delay, limit: limit, clock: searchClock)
                .first(of: candidates, attempt)
        }
        return await withTaskGroup(of: Found?.self) { group in
            for candidate in candidates { group.addTask { await attempt(candidate) } }
            for await result in group {
                guard let result else { continue }
                group.cancelAll()
                return Optional(result)
            }
            return nil
        }
    }

    /// `last` is the route at the start of the check. Does nothing if the route has changed since.
    private func take(_ found: Found, after last: Route, onlyStreamsEnd: Bool = false) {
        let route = found.route
        let (isNew, ended) = state.withLock { state in
            guard state.route == last else { return (false, [RouteUsers.End]()) }
            let isNew = state.route != route || !state.answers
            (state.answers, state.hasCheckedRoute) = (true, true)
            (state.client, state.epoch) = (found.client, found.epoch)
            state.successes += 1
            guard state.route != route else { return (isNew, [RouteUsers.End]()) }
            state.route = route
            return (isNew, state.users.end(onlyStreams: onlyStreamsEnd))
        }
        for one in ended { one.finish() }
        let isLarge = peers.pace.isLarge
        state.withLock { ends.probe(isLarge ? $0.route.peer : nil) }
        if isNew {
            store.changes.happened()
            log.info("connected to the store", metadata: ["route": "\(route)"])
        }
    }

    /// Returns the epoch of the store on `route`. Returns nil if the store is unreachable, has no
    /// quorum, or has an older epoch than this node.
    private func reaches(_ client: Client, _ route: Route) async -> Epoch? {
        guard let reply = try? await ends.read(client, store.keys.epoch) else { return nil }
        let isEmptied = reply.kvs.isEmpty && store.identity.expectsStore
        let term = reply.header.raftTerm
        let (now, isLarge) = (now(), peers.pace.isLarge)
        let (isNewTerm, lost) = state.withLock { state in
            defer { state.term = term }
            if isEmptied {
                _ = state.emptied.insert(route)
            } else {
                _ = state.emptied.remove(route)
            }
            let isNewTerm = state.term != term
            return (isNewTerm, isLarge ? state.read(term: term, now: now) : [])
        }
        for call in lost { call.finish() }
        if isNewTerm { store.changes.happened() }
        let stored = reply.kvs.first.flatMap { value in
            try? RecordCoding.decode(StoredEpoch.self, from: Array(value.value)).epoch
        }
        return store.identity.epoch(fromStored: stored, isDirect: route.isDirect)
    }
}
