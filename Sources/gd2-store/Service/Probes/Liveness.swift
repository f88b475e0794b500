import CARotation
import EventLoopTasks
import FoundationEssentials
import GRPCCore
import GlusterModel
import Logging
import Metrics
import NodeAPI
import ServiceLifecycle
import SwiftProtobuf
import Synchronization

/// Asks other nodes every second whether they are up, what their clocks say, and which member of
/// the store they run.
final class Liveness: Service {
    let pulses: Pulses
    private let state: StoreState
    private let peers: PeerDirectory
    private let nodes: any NodeCalls
    private let leadership: Leadership
    private let followers: ProbeFollowers
    private let now: Now
    private let log: Logger
    private let seen = Mutex<[PeerID: Seen]>([:])
    /// The number of news when the last round began.
    private let lastNews = Atomic(0)
    private let skewed = Mutex<Set<PeerID>>([])

    init(
        state: StoreState, peers: PeerDirectory, nodes: any NodeCalls, leadership: Leadership,
        followers: ProbeFollowers, log: Logger, now: @escaping Now = { .now }
    ) {
        self.state = state
        self.peers = peers
        self.nodes = nodes
        self.leadership = leadership
        self.followers = followers
        self.log = log
        self.now = now
        pulses = Pulses(nodes: nodes, news: state.news, now: now)
    }

    /// What the last probe of `peer` found; nil: it was not probed.
    func found(_ peer: PeerID) -> Seen? {
        seen.withLock { $0[peer] }.flatMap { seen in
            seen.isReachable || seen.unreachableSince != nil ? seen : nil
        }
    }

    var all: [PeerID: Seen] { seen.withLock { $0 } }
    func of(_ peer: PeerID) -> Seen { seen.withLock { $0[peer] ?? Seen() } }

    /// Whether the etcd of `peer` answers as `member`.
    func isServing(_ peer: PeerID, _ member: UInt64) -> Bool {
        if peer == peers.own { return true }
        let seen = of(peer)
        return seen.isReachable && seen.memberRuns && seen.member == member
    }

    /// Its etcd was just stopped, so what is known about it is outdated.
    func memberEnds(_ peer: PeerID) {
        seen.withLock {
            $0[peer]?.memberRuns = false
            $0[peer]?.holdings = nil
        }
        state.news.happened()
    }

    /// It was just given a new member, so the one that it gave up no longer matters.
    func memberBegins(_ peer: PeerID) {
        seen.withLock { $0[peer]?.discarded = 0 }
        state.news.happened()
    }

    func run() async throws {
        await cancelWhenGracefulShutdown {
            async let _ = self.pulses.run()
            while !Task.isCancelled {
                await self.look()
                do {
                    try await Tick.next(every: Limits.probeEvery, offset: Limits.probeOffset)
                } catch { return }
            }
        }
    }

    /// Probes all that this node asks, at once, unless their pulses say enough.
    func look() async {
        let news = state.news.number
        let calm = lastNews.exchange(news, ordering: .relaxed) == news ? news : nil
        await withTaskGroup(of: Void.self) { group in
            for peer in asked {
                guard let probe = pulses.confirmed(peer.id) else {
                    group.addTask { await self.probe(peer, calmAt: calm) }
                    continue
                }
                seen.withLock { $0[peer.id]?.heard = probe.heard }
                await followers.answered(probe.reply, by: peer.id)
            }
        }
        let known = Set(peers.peers.keys)
        if let own = peers.peer(peers.own) { record(own, .zero) }
        seen.withLock { seen in
            for peer in seen.keys where !known.contains(peer) { seen[peer] = nil }
        }
        nodes.keepOnly(known)
    }

    /// In a large cluster only the leader's node asks all; the others ask the voters.
    private var asked: [Peer] {
        let known = peers.peers
        let others = known.values.filter { $0.id != peers.own }
        if known.count <= Limits.peersProbedByAll || leadership.leads { return Array(others) }
        let voters = Set(peers.otherVoters)
        return others.filter { voters.contains($0.id) }
    }

    /// `news`: their number, if there were none since the last round.
    private func probe(_ peer: Peer, calmAt news: Int?) async {
        let identity = state.identity
        let request = Gd2_Node_V1_ProbeRequest.with {
            $0.clusterID = identity.cluster.description
            $0.peerID = identity.peer.description
            $0.epoch = identity.epoch.number
            $0.run = followers.claim.run
        }
        let began = ContinuousClock.now
        let clock = Date().timeIntervalSince1970
        do {
            let reply = try await nodes.probe(peer, request)
            let roundTrip = ContinuousClock.now - began
            let middle = clock + roundTrip.seconds / 2
            let skew = Double(reply.clockNs) / 1e9 - middle
            answered(peer, reply, roundTrip, skew: skew)
            if let news {
                pulses.follow(
                    .init(
                        peer: peer, request: request, reply: reply, skewSeconds: skew, news: news,
                        heard: now()))
            }
            await followers.answered(reply, by: peer.id)
        } catch {
            guard !Task.isCancelled else { return }
            failed(peer, error)
            if NodeRefusal.isRemoval(error) { await followers.refused(by: peer.id) }
        }
    }

    private func answered(
        _ peer: Peer, _ reply: Gd2_Node_V1_ProbeReply, _ roundTrip: Duration, skew: Double
    ) {
        var found = Seen(reply, heard: now(), roundTrip: roundTrip, skew: skew)
        found.address = nodes.address(of: peer.id)
        if reply.peerID != peer.id.description {
            found.isReachable = false
            found.message = "another peer answers at its address: \(reply.peerID)"
        }
        let final = found
        let was = seen.withLock { seen in
            let was = seen[peer.id]
            seen[peer.id] = final
            return was
        }
        if was?.says(sameAs: final) != true { state.news.happened() }
        if was?.isReachable != true {
            log.info("peer answers", metadata: ["peer": "\(peer.name)"])
        }
        checkClock(peer, final.clockSkew)
    }

    private func failed(_ peer: Peer, _ error: any Error) {
        let known = error as? RPCError
        let why =
            known?.code == .deadlineExceeded
            ? "no answer in time" : known?.message ?? "\(error)"
        nodes.failed(peer.id)
        let now = now()
        let was = seen.withLock { seen in
            let was = seen[peer.id]
            seen[peer.id, default: Seen()].fail(why, now: now)
            return was
        }
        if was?.isReachable ?? true {
            state.news.happened()
            log.warning(
                "peer does not answer", metadata: ["peer": "\(peer.name)", "error": "\(why)"])
        }
    }

    private func record(_ peer: Peer, _ skew: Duration) {
        Gauge(label: "gd2_peer_clock_skew_seconds", dimensions: [("peer", peer.name)])
            .record(skew.seconds)
    }

    private func checkClock(_ peer: Peer, _ skew: Duration) {
        let isWrong = abs(skew.seconds) > Limits.clockSkewMax.seconds
        let isNews = skewed.withLock { skewed in
            isWrong ? skewed.insert(peer.id).inserted : skewed.remove(peer.id) != nil
        }
        record(peer, skew)
        guard isNews else { return }
        if isWrong {
            log.warning(
                "clock differs",
                metadata: ["peer": "\(peer.name)", "ahead.ms": "\(Int64(skew.seconds * 1_000))"])
        } else {
            log.notice("clock agrees again", metadata: ["peer": "\(peer.name)"])
        }
    }
}
