import Daemon
import EventLoops
import GD2Error
import GlusterModel
import RESTAPI
import StoreAPI
import StoreMirror
import Synchronization

/// Calls this node's gd2-store with short timeouts.
struct LocalStore: Sendable {
    let calls: any ClusterCalls
    let store: any KeyValueStore
    let mirror: StoreMirror
    /// Returns the status of etcd, as reported by gd2-store.
    let status: @Sendable () async throws -> StoreStatus
    var waits = Waits()
    var clock = ServiceClock.system
    var names = PeerNames()
    var isHostBusy: @Sendable () -> Bool = { HostLoad.isBusy }
    /// Shared by the queries that call many nodes.
    let nodeCalls = Slots(Limits.nodeCallsAtOnce)
    private let writable = RecentAnswer()
    private let allReachable = RecentAnswer()

    /// Timeouts, measured by `clock`.
    struct Waits: Sendable {
        var read = Limits.readWait
        var probes = Limits.probesWait
        var fresh = Limits.freshWait
        var passing = Limits.passingWait
        var busy = Limits.busyWait
    }

    /// A copy with a longer read timeout on a busy host, so that a slow daemon does not count as
    /// failed.
    var patient: LocalStore {
        var patient = self
        if isHostBusy() { patient.waits.read = max(waits.read, waits.busy) }
        return patient
    }

    /// Fails fast if gd2-store is not responding. Call this before a request that has a long
    /// timeout.
    func require() async throws(GD2Error) -> StoreIdentity {
        let began = clock.now()
        if let identity = await patient.answer({ try await store.identity() }) { return identity }
        // gd2-store may be running but rejecting requests, in which case its status gives the
        // reason.
        let left = max(began + waits.read - clock.now(), .zero)
        let storeStatus = await answer(within: left) { try? await status() }
        if let storeStatus, !storeStatus.available {
            throw GD2Error(.unavailable, "gd2-store is rejecting requests: \(storeStatus.message)")
        }
        throw GD2Error(
            .unavailable, "gd2-store is not responding; see systemctl status gd2-store")
    }

    /// Fails fast, with the reason, if the store is not writable. Waits briefly if gd2-rest,
    /// gd2-store or the mirror may still be starting.
    func requireWritable() async throws(GD2Error) {
        var began = clock.now()
        if writable.isRecent(at: began), mirror.view.freshness == .current { return }
        let isStarting = mirror.view.freshness == .stale(age: nil)
        // The last status in which gd2-store was unavailable. A later timeout does not clear it.
        var refused: StoreStatus?
        var timeout = waits.fresh
        while true {
            let startedAt = clock.now()
            let left = max(began + timeout - startedAt, Limits.freshPoll)
            let mayBeSlow = mirror.view.isWideCluster && mirror.view.freshness == .current
            let limit =
                refused == nil && (mayBeSlow || isHostBusy()) ? waits.busy : min(left, waits.read)
            let storeStatus = await answer(within: limit) { try? await status() }
            let late = clock.now() - startedAt - waits.read
            if storeStatus != nil, late > .zero { began += late }
            writable.take(storeStatus?.available == true, at: startedAt)
            if storeStatus?.available == true, mirror.view.freshness == .current { return }
            if let storeStatus {
                refused = storeStatus.available ? nil : storeStatus
                timeout = self.timeout(storeStatus, isStarting)
            }
            // If gd2-store returned no status, it will not list the voters either.
            let lost = storeStatus == nil ? nil : await quorumLost()
            if !isStarting, let lost, lost.isCertain { throw Self.refusal(lost.reason) }
            guard clock.now() - began < timeout, !Task.isCancelled else {
                throw Self.refusal(lost?.reason ?? Self.reason(storeStatus ?? refused))
            }
            try? await clock.sleep(Limits.freshPoll)
        }
    }

    /// Returns how long a change waits for a store with this status.
    private func timeout(_ storeStatus: StoreStatus, _ isStarting: Bool) -> Duration {
        if storeStatus.isPassing { return waits.passing }
        return storeStatus.available || isStarting ? waits.fresh : Limits.refusalGrace
    }

    /// Detects a lost quorum from the probes, which is sooner than gd2-store detects it. The result
    /// is certain unless an unreachable voter may not have been probed yet.
    private func quorumLost() async -> (reason: String, isCertain: Bool)? {
        guard let voters = await peers()?.values.filter({ $0.role == .voter }) else { return nil }
        let needed = voters.count / 2 + 1
        let own = mirror.view.identity?.peer
        let unreachable = voters.filter { !$0.isReachable && $0.peer != own }
        let up = voters.count - unreachable.count
        guard !voters.isEmpty, up < needed else { return nil }
        let isCertain = unreachable.allSatisfy { $0.seenAgo != nil }
        let known = ClusterNames(view: mirror.view)
        let names = unreachable.map { known.name(of: $0.peer) }.sorted()
        let reason =
            voters.count == 1
            ? "the only etcd voter, \(names[0]), is unreachable"
            : "only \(up) of \(voters.count) etcd voters \(up == 1 ? "is" : "are") reachable "
                + "(quorum is \(needed); unreachable: \(names.joined(separator: ", ")))"
        return (reason + "; see glustercli cluster status", isCertain)
    }

    private static func refusal(_ reason: String) -> GD2Error {
        GD2Error(.unavailable, "the store is read-only: \(reason)")
    }

    private static func reason(_ storeStatus: StoreStatus?) -> String {
        guard let storeStatus else {
            return "gd2-store is not responding; see systemctl status gd2-store"
        }
        return storeStatus.available
            ? "gd2-rest is not receiving updates from the store" : storeStatus.message
    }

    /// Returns the result of `ask` or rethrows its error. After the read timeout, throws an error
    /// that names `what`.
    func read<Value: Sendable>(
        _ what: String, _ ask: @escaping @Sendable () async throws -> Value
    ) async throws -> Value {
        let result: Result<Value, any Error>? = await answer(within: waits.read) {
            do { return .success(try await ask()) } catch { return .failure(error) }
        }
        guard let result else {
            throw GD2Error(
                .unavailable,
                "cannot list \(what): the request to gd2-store timed out; see glustercli cluster "
                    + "status"
            )
        }
        return try result.get()
    }

    /// Returns the result of `ask`, or nil if it fails or exceeds the read timeout.
    func answer<Value: Sendable>(
        _ ask: @escaping @Sendable () async throws -> Value
    ) async -> Value? {
        await answer(within: waits.read) { try? await ask() }
    }

    /// Returns the `peers` that have failed gd2-store's probes for some time. Callers do not wait
    /// for these nodes.
    func unreachable(of peers: Set<PeerID>) async -> Set<PeerID> {
        let others = peers.subtracting([mirror.view.identity?.peer].compactMap { $0 })
        guard !others.isEmpty, let probed = await self.peers() else { return [] }
        return others.filter { peer in
            guard let seen = probed[peer], !seen.isReachable else { return false }
            // A node that has never been probed may be reachable.
            return seen.seenAgo.map { $0 >= Limits.unreachableAfter } ?? false
        }
    }

    /// Returns the dry run of a change, as described by gd2-store.
    func plan(
        _ change: CheckedChange, _ action: PendingChange.Action, _ object: String
    ) async throws -> DryRunInfo {
        _ = try await require()
        return DryRunInfo(changes: [
            PendingChange(action, object, try await calls.check(change))
        ])
    }

    /// Like ``peers()``, but waits until the status of `needed` is certain. A recently seen node
    /// gets time for another probe, because a probe can be lost and a busy node can respond late.
    func peers(certainOf needed: Set<PeerID>) async -> [PeerID: PeerState]? {
        let began = clock.now()
        while true {
            guard let probed = await peers() else { return nil }
            allReachable.take(probed.values.allSatisfy(\.isReachable), at: began)
            let isInDoubt = needed.contains { peer in
                guard let seen = probed[peer], !seen.isReachable else { return false }
                return seen.seenAgo.map { $0 < Limits.unreachableAfter } ?? false
            }
            guard isInDoubt, clock.now() - began < Limits.unreachableAfter, !Task.isCancelled
            else { return probed }
            try? await clock.sleep(Limits.freshPoll)
        }
    }

    /// True if a change has just found all nodes reachable. Its queries need not check again.
    var wereAllReachable: Bool { allReachable.isRecent(at: clock.now()) }

    /// Returns the latest probe result for each node, or nil if gd2-store is not responding.
    func peers() async -> [PeerID: PeerState]? {
        guard let all = await answer({ try await calls.peers() }) else { return nil }
        return Dictionary(all.map { ($0.peer, $0) }) { first, _ in first }
    }

    /// Returns the result of `ask`, or nil after `limit`.
    func answer<Value: Sendable>(
        within limit: Duration, _ ask: @escaping @Sendable () async -> Value?
    ) async -> Value? {
        await firstAnswer(within: limit, clock: clock, ask)
    }
}

/// Returns the result of `ask`, or nil after `limit`.
func firstAnswer<Value: Sendable>(
    within limit: Duration, clock: ServiceClock = .system,
    _ ask: @escaping @Sendable () async -> Value?
) async -> Value? {
    await withTaskGroup(of: Value?.self) { group in
        group.addTask { await ask() }
        group.addTask {
            try? await clock.sleep(limit)
            return nil
        }
        defer { group.cancelAll() }
        return await group.next() ?? nil
    }
}

/// Caches a positive result, so that a burst of requests queries gd2-store only once.
private final class RecentAnswer: Sendable {
    private let requestedAt = Mutex<Duration?>(nil)

    func isRecent(at now: Duration) -> Bool {
        requestedAt.withLock { $0.map { now - $0 < Limits.writableFor } ?? false }
    }

    func take(_ isPositive: Bool, at now: Duration) {
        requestedAt.withLock { $0 = isPositive ? now : nil }
    }
}
