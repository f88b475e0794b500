import EtcdAPI
import EventLoops
import FoundationEssentials
import GRPCCore
import GlusterModel
import Membership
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
    private let answersDirectly: @Sendable () -> Bool
    private let encoder: FeedEncoder
    private let followers = Mutex<[PeerID: Follower]>([:])

    init(
        watch: StoreWatch, state: StoreState, peers: PeerDirectory,
        answersDirectly: @escaping @Sendable () -> Bool
    ) {
        self.watch = watch
        self.state = state
        self.peers = peers
        encoder = FeedEncoder(leavingOut: [state.keys.audit, state.keys.requests])
        self.answersDirectly = answersDirectly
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
        after: Int64, to peer: PeerID, _ response: RPCWriter<Etcdserverpb_WatchResponse>
    ) async throws {
        // Two voters must not feed each other, and etcd could not feed all nodes itself.
        guard answersDirectly() else {
            throw RPCError(
                code: .unavailable,
                message: "cannot get configuration updates: the node that relays them cannot "
                    + "reach etcd")
        }
        let epoch = state.identity.epoch.number
        followers.withLock { $0[peer] = Follower() }
        defer { followers.withLock { $0[peer] = nil } }
        try await response.write(.with { $0.created = true })
        do {
            try await watch.follow(prefixes: nil, after: after, epoch: epoch) {
                changes in
                try await self.encoder.send(changes, in: epoch) { try await response.write($0) }
                await self.pause(for: peer)
            }
        } catch let error as RPCError {
            try await response.write(
                .with {
                    $0.canceled = true
                    $0.cancelReason = error.message
                    if error.code == .outOfRange { $0.compactRevision = after + 1 }
                })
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
        let wait = Tick.wait(every: pace.feed, offset: pace.offset(of: peer, in: pace.feed))
        let timer = LoopTimer(after: wait) { wake.finish() }
        defer { timer.cancel() }
        for await _ in end {}
    }
}
