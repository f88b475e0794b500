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

/// The route to the store: this node's own etcd where that answers for the store, or an endpoint of
/// the external one, else another node's etcd, through its gd2-store. Checks twice a second whether
/// the route still leads to the store, and less often while nobody uses it.
final class Upstream: Service, StoreRoute {
    typealias Client = RouteEnds.Client

    private struct State {
        var route: Route
        var client: Client
        var answers = false
        /// Of the store at its end, as the last look found it.
        var epoch = Epoch(0)
        /// Whether ``answers`` is of this run.
        var hasLooked = false
        /// Routes that end at a store that had the cluster and has nothing of it any more.
        var emptied: Set<Route> = []
        var ownTriedAt: ContinuousClock.Instant?
        var users = RouteUsers()
        /// Calls so far in this run, without streams: idle programs renew leases by those.
        var calls = 0
        /// Raft's term at the last look: with a new one another member may lead.
        var term: UInt64 = 0
    }

    private let ends: RouteEnds
    private let peers: PeerDirectory
    private let store: StoreState
    private let now: Now
    private let log: Logger
    private let state: Mutex<State>
    /// Whether this node runs a member at all.
    private let runsMember: @Sendable () async -> Bool

    init(
        _ ends: RouteEnds, peers: PeerDirectory, store: StoreState, log: Logger,
        now: @escaping Now = { .now }, runsMember: @escaping @Sendable () async -> Bool
    ) {
        self.ends = ends
        self.peers = peers
        self.store = store
        self.log = log
        self.now = now
        self.runsMember = runsMember
        state = Mutex(State(route: ends.direct[0].route, client: ends.direct[0].client))
    }

    var client: Client { state.withLock { $0.client } }
    var kv: Etcdserverpb_KV.Client<Transport> { .init(wrapping: client) }
    var watch: Etcdserverpb_Watch.Client<Transport> { .init(wrapping: client) }
    var lease: Etcdserverpb_Lease.Client<Transport> { .init(wrapping: client) }
    /// Whether the last look found the store, with a quorum behind it.
    var answers: Bool { state.withLock { $0.answers } }
    /// Whether the store answers without another node between.
    var answersDirectly: Bool { state.withLock { $0.answers && $0.route.isDirect } }
    /// Before a call that failed is repeated.
    var retryPause: Duration { peers.pace.search(after: 2) / 5 }
    private var calls: Int { state.withLock { $0.calls } }
    private var isWaitedFor: Bool { state.withLock { $0.users.hasCalls } }
    private var hasLooked: Bool { state.withLock { $0.hasLooked } }

    func run() async throws {
        await cancelWhenGracefulShutdown {
            var failures = 0
            while !Task.isCancelled {
                let seen = (news: self.store.news.number, calls: self.calls)
                await self.look()
                let pace = self.peers.pace
                failures = self.answers ? 0 : failures + 1
                let pause = pace.search(after: failures)
                // Not all nodes at the same moment.
                let offset = failures > 0 && pace.isLarge ? pause * .random(in: 0..<1.0) : .zero
                let quiet = await self.runsMember() ? Limits.quietOwnCheck : pace.quietCheck
                let isQuiet = { @Sendable in
                    self.answers && self.store.news.number == seen.news
                        && self.calls == seen.calls && !self.isWaitedFor
                }
                do {
                    if isQuiet() {
                        try await Tick.next(
                            every: Limits.keeperEvery,
                            skipping: Int(quiet / Limits.keeperEvery) - 1, while: isQuiet)
                    } else {
                        try await Tick.next(every: pause, offset: offset)
                    }
                } catch { return }
            }
        }
    }

    // MARK: Whether it may be used

    /// Throws UNAVAILABLE with the reason when the last look did not find the store.
    func check() throws {
        try checkEpoch()
        guard answers || !hasLooked else {
            let status = store.status
            // The status may be older than the last look.
            let message = status.available ? "no answer at the last look" : status.message
            throw RPCError(code: .unavailable, message: message)
        }
    }

    /// Throws UNAVAILABLE while the route leads to a store of an epoch before this node's: after a
    /// recovery elsewhere the old voters may still answer, with what was undone.
    func checkEpoch() throws {
        let (hasLooked, found, isEmptied) = state.withLock {
            ($0.hasLooked, $0.epoch, $0.emptied.contains($0.route))
        }
        guard !isEmptied else {
            throw RPCError(code: .unavailable, message: store.identity.emptied)
        }
        let wanted = store.identity.epoch
        guard !hasLooked || found >= wanted else {
            throw RPCError(
                code: .unavailable,
                message: "the store of epoch \(wanted) is looked for: only that of epoch \(found) "
                    + "was found")
        }
    }

    /// As ``checkEpoch()``, after the first look of this run.
    func checkLooked() async throws {
        await lookFirst()
        try checkEpoch()
        try spareVoters()
    }

    /// While one of many nodes has lost the store, only its searches go to the voters.
    func spareVoters() throws {
        guard peers.isOneOfMany, hasLooked, !answers else { return }
        throw RPCError(code: .unavailable, message: "no voter answered at the last look")
    }

    /// The first caller of this run must not be shown a store that has lost everything.
    private func lookFirst() async {
        if !hasLooked, store.identity.expectsStore { await look() }
    }

    /// Throws where the store that answers, with `epoch` or none, has lost the cluster.
    func check(found epoch: Data?) throws {
        guard epoch == nil, store.identity.expectsStore else { return }
        state.withLock { _ = $0.emptied.insert($0.route) }
        try checkEpoch()
    }

    // MARK: Calls

    func calling<Value: Sendable>(
        _ body: @escaping @Sendable () async throws -> Value
    ) async throws -> Value {
        try await using(isStream: false, body)
    }

    func following<Value: Sendable>(
        _ body: @escaping @Sendable () async throws -> Value
    ) async throws -> Value {
        try await using(isStream: true, body)
    }

    /// Ends the call when the route changes: on a connection to a silent node, or at an etcd
    /// without quorum, it would wait for long.
    private func using<Value: Sendable>(
        isStream: Bool, _ body: @escaping @Sendable () async throws -> Value
    ) async throws -> Value {
        await lookFirst()
        try check()
        let (stream, continuation) = AsyncStream.makeStream(of: Void.self)
        let (number, route) = state.withLock { state in
            if !isStream { state.calls += 1 }
            return (state.users.add(isStream: isStream, continuation), state.route)
        }
        defer { state.withLock { $0.users.remove(number) } }
        return try await withThrowingTaskGroup(of: Value?.self) { group in
            group.addTask {
                do { return try await body() } catch { throw CallFailure.named(error, "\(route)") }
            }
            group.addTask {
                for await _ in stream {}
                return nil
            }
            defer { group.cancelAll() }
            guard let value = try await group.next() ?? nil else {
                // It may have been carried out.
                throw RPCError(code: .deadlineExceeded, message: "the way to the store has changed")
            }
            return value
        }
    }

    // MARK: Finding the store

    /// Whether the store answers now, for a caller whose stream broke off: on the present route, or
    /// on another that is taken then.
    var answersNow: Bool {
        get async {
            let (route, client, answers) = state.withLock { ($0.route, $0.client, $0.answers) }
            guard answers else { return false }
            if await reaches(client, route) != nil { return true }
            await findAnother(than: route, hasOwn: runsMember())
            return self.answers
        }
    }

    /// Takes a route through another node, where there is one, before this node's etcd restarts.
    /// Returns when the calls that etcd already has are answered.
    func leaveOwn() async {
        guard state.withLock({ $0.route }) == .own else { return }
        guard let found = await first(of: throughOthers) else { return }
        let now = now()
        state.withLock { state in
            (state.route, state.client, state.epoch) = (found.route, found.client, found.epoch)
            state.ownTriedAt = now
        }
        log.info("store reached", metadata: ["way": "\(found.route)"])
        try? await Task.sleep(for: Limits.lastAnswers)
    }

    /// Checks whether the present route leads to the store, and takes another if not.
    func look() async {
        let now = now()
        let (route, client, triedAt) = state.withLock { ($0.route, $0.client, $0.ownTriedAt) }
        let hasOwn = await runsMember()
        let ownIsDue = triedAt.map { now - $0 > Limits.ownEtcdEvery } ?? true
        if !route.isDirect, hasOwn, ownIsDue {
            state.withLock { $0.ownTriedAt = now }
            // Calls that are under way on the other route end there.
            if let found = await first(of: ends.direct) {
                return take(found, after: route, onlyStreamsEnd: true)
            }
        }
        if !route.isDirect || hasOwn, let epoch = await reaches(client, route) {
            return take(Found(route: route, client: client, epoch: epoch), after: route)
        }
        await findAnother(than: route, hasOwn: hasOwn)
    }

    private func findAnother(than route: Route, hasOwn: Bool) async {
        var candidates: [RouteEnds.End] = []
        if hasOwn { candidates += ends.direct.filter { $0.route != route } }
        // The present route too: its connection may have been replaced.
        candidates += throughOthers
        if let found = await first(of: candidates) { return take(found, after: route) }
        let (isNews, ended) = state.withLock { state in
            guard state.route == route else { return (false, [RouteUsers.End]()) }
            let was = state.answers
            (state.answers, state.hasLooked) = (false, true)
            // An etcd that is alone may only wait for its disk, and answer yet. One of several may
            // have passed a call to a leader that is gone, and would report that late.
            return (was, state.users.end(onlyStreams: peers.otherVoters.isEmpty))
        }
        for one in ended { one.finish() }
        if isNews {
            store.news.happened()
            log.warning("store not reached", metadata: ["way": "\(route)"])
        }
    }

    private var throughOthers: [RouteEnds.End] {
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

    /// The one that answers first.
    private func first(of candidates: [RouteEnds.End]) async -> Found? {
        await withTaskGroup(of: Found?.self) { group in
            for (route, client) in candidates {
                group.addTask {
                    await self.reaches(client, route).map {
                        Found(route: route, client: client, epoch: $0)
                    }
                }
            }
            for await result in group {
                guard let result else { continue }
                group.cancelAll()
                return Optional(result)
            }
            return nil
        }
    }

    /// `last`: the route when the look began. If another one was taken since, that one stays.
    private func take(_ found: Found, after last: Route, onlyStreamsEnd: Bool = false) {
        let route = found.route
        let (isNew, ended) = state.withLock { state in
            guard state.route == last else { return (false, [RouteUsers.End]()) }
            let isNew = state.route != route || !state.answers
            (state.answers, state.hasLooked) = (true, true)
            (state.client, state.epoch) = (found.client, found.epoch)
            guard state.route != route else { return (isNew, [RouteUsers.End]()) }
            state.route = route
            return (isNew, state.users.end(onlyStreams: onlyStreamsEnd))
        }
        for one in ended { one.finish() }
        if isNew {
            store.news.happened()
            log.info("store reached", metadata: ["way": "\(route)"])
        }
    }

    /// The epoch of the store that answers on that route, with a quorum behind it; nil when none
    /// does, or one of an epoch before this node's.
    private func reaches(_ client: Client, _ route: Route) async -> Epoch? {
        guard let reply = try? await ends.read(client, store.keys.epoch) else { return nil }
        let isEmptied = reply.kvs.isEmpty && store.identity.expectsStore
        let term = reply.header.raftTerm
        let isNewTerm = state.withLock { state in
            defer { state.term = term }
            if isEmptied {
                _ = state.emptied.insert(route)
            } else {
                _ = state.emptied.remove(route)
            }
            return state.term != term
        }
        if isNewTerm { store.news.happened() }
        let stored = reply.kvs.first.flatMap { value in
            try? RecordCoding.decode(StoredEpoch.self, from: Array(value.value)).epoch
        }
        return store.identity.epoch(ofStoreSaying: stored, isDirect: route.isDirect)
    }
}
