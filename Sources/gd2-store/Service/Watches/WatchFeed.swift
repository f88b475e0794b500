import EtcdAPI
import EventLoops
import FoundationEssentials
import GRPCCore
import GlusterModel
import Membership
import Metrics
import StoreAPI
import SwiftProtobuf
import Synchronization

/// In a large cluster, serves other nodes' watches from this voter's shared watch, batching many
/// changes into each message. To those nodes it looks like etcd.
final class WatchFeed: Sendable {
    private struct Follower {
        var hurriedUntil: ContinuousClock.Instant?
        var wake: AsyncStream<Void>.Continuation?
    }

    private let watch: StoreWatch
    private let state: StoreState
    private let peers: PeerDirectory
    private let upstream: Upstream
    private let reloads: ReloadQueue
    private let reloadCount = Counter(label: "gd2_store_reloads_total")
    private let encoder: FeedEncoder
    private let followers = Mutex<[PeerID: Follower]>([:])
    /// When the most recent watches were requested, oldest first.
    private let arrivals = Mutex<[ContinuousClock.Instant]>([])
    private let isBusy: @Sendable () -> Bool

    init(
        watch: StoreWatch, state: StoreState, peers: PeerDirectory,
        reloads: ReloadQueue, isBusy: @escaping @Sendable () -> Bool
    ) {
        self.isBusy = isBusy
        self.watch = watch
        self.state = state
        self.peers = peers
        encoder = FeedEncoder(leavingOut: [state.keys.audit, state.keys.requests])
        self.reloads = reloads
        upstream = watch.source.upstream
    }

    /// Whether `request` is a node's watch on all keys (``StoreSource``).
    func serves(_ request: Etcdserverpb_WatchCreateRequest) -> Bool {
        let prefix = state.keys.prefix
        return peers.pace.isLarge && request.fragment
            && request.startRevision > 0 && request.filters.isEmpty && !request.prevKv
            && request.key.elementsEqual(prefix.utf8)
            && request.rangeEnd.elementsEqual(StoreKeys.rangeEnd(prefix))
    }

    /// Stops batching for a while, because a node that writes is waiting to see its change.
    @Sendable func hurry(_ peer: PeerID) {
        let wake = followers.withLock { followers in
            followers[peer]?.hurriedUntil = .now + Limits.feedHurriedFor
            return followers[peer]?.wake
        }
        wake?.finish()
    }

    /// Streams changes until the watch ends. The last message reports the cancellation.
    func send(
        _ request: Etcdserverpb_WatchCreateRequest, to peer: PeerID,
        _ response: RPCWriter<Etcdserverpb_WatchResponse>
    ) async throws {
        arrivals.withLock { $0 = $0.suffix(Limits.feedArrivals - 1) + [.now] }
        try await waitUntilCurrent()
        followers.withLock { $0[peer] = Follower() }
        defer { followers.withLock { $0[peer] = nil } }
        let isOpen = Atomic(false)
        do {
            // If this voter loses its etcd, the node must look for another voter.
            try await upstream.following {
                try await self.follow(request, for: peer) { message in
                    if !isOpen.exchange(true, ordering: .relaxed) {
                        try await response.write(.with { $0.created = true })
                    }
                    try await response.write(message)
                }
            }
        } catch let error as RPCError {
            var end = Etcdserverpb_WatchResponse()
            (end.canceled, end.cancelReason) = (true, error.message)
            if error.code == .outOfRange, !isOpen.load(ordering: .relaxed),
                try await reloads.admit(peer)
            {
                end.compactRevision = request.startRevision
                reloadCount.increment()
            }
            try await response.write(end)
        }
    }

    /// Two voters must not feed each other. This voter's own mirror must start the shared watch,
    /// because a start at a compacted revision would make every follower reload.
    private func waitUntilCurrent() async throws {
        for _ in 0..<Limits.feedStartChecks {
            if upstream.answersDirectly, peers.isCurrent { return }
            try await Tick.next(every: Limits.heldLeaseWait)
        }
        throw RPCError(
            code: .unavailable,
            message: "cannot get configuration updates: the node that relays them cannot "
                + "reach etcd")
    }

    private func follow(
        _ request: Etcdserverpb_WatchCreateRequest, for peer: PeerID,
        _ write: @escaping @Sendable (Etcdserverpb_WatchResponse) async throws -> Void
    ) async throws {
        let epoch = state.identity.epoch.number
        try await watch.relay(after: request.startRevision - 1, epoch: epoch) {
            [self] changes, run in
            if request.watchID == MergedUpdate.accepted, changes.count >= Limits.mergedFrom {
                try await encoder.sendMerged(changes, in: run, to: write)
            } else {
                try await encoder.send(changes, in: run, to: write)
            }
            await pause(for: peer)
        }
    }

    private func pause(for peer: PeerID) async {
        let (end, wake) = AsyncStream.makeStream(of: Void.self)
        let isHurried = followers.withLock { followers in
            followers[peer, default: Follower()].wake = wake
            return followers[peer]?.hurriedUntil.map { .now < $0 } ?? false
        }
        guard !isHurried else { return }
        let pace = peers.pace
        // Messages to connected nodes would take the CPU time that reconnecting nodes need.
        let yields = isBusy() || arrivals.withLock { .now - $0[0] < Limits.feedArrivalsWithin }
        let period = yields ? pace.feed * Limits.feedSlowdown : pace.feed
        let wait = Tick.wait(every: period, offset: pace.offset(of: peer, in: period))
        let timer = LoopTimer(after: wait) { wake.finish() }
        defer { timer.cancel() }
        for await _ in end {}
    }
}
