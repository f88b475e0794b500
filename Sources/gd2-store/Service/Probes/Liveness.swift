import EventLoops
import FoundationEssentials
import GRPCCore
import GlusterModel
import Logging
import Membership
import Metrics
import ServiceLifecycle
import StoreAPI
import SwiftProtobuf
import Synchronization

/// Probes other nodes every second for liveness, clock time and the store member that they run. In
/// a large cluster it probes only a few (``ProbeSchedule``) and relies on leases for the rest.
final class Liveness: Service {
    let heartbeats: Heartbeats
    private let state: StoreState
    private let peers: PeerDirectory
    private let nodes: any NodeCalls
    private let leadership: Leadership
    private let followers: ProbeFollowers
    private let now: Now
    private let log: Logger
    private let seen = Mutex<[PeerID: Seen]>([:])
    /// The ``ChangeSignal`` counter at the start of the last round.
    private let lastChange = Atomic(0)
    private let skewed = Mutex<Set<PeerID>>([])
    private let rota = Mutex(ProbeSchedule())
    /// In a large cluster, the peers whose last probes are recent enough to rely on.
    private let followed = Mutex<Set<PeerID>?>(nil)
    private let watchedUntil = Mutex<ContinuousClock.Instant?>(nil)
    /// Peers with a second probe in progress, which has a longer timeout.
    private let awaited = Mutex<Set<PeerID>>([])
    private let patientProbes = AsyncStream.makeStream(of: Peer.self)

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
        heartbeats = Heartbeats(nodes: nodes, changes: state.changes, now: now)
    }

    /// The result of the last probe of `peer`, or nil if it was not probed.
    func found(_ peer: PeerID) -> Seen? {
        guard isFollowed(peer) else { return nil }
        return seen.withLock { $0[peer] }.flatMap { seen in
            seen.isReachable || seen.unreachableSince != nil ? seen : nil
        }
    }

    var all: [PeerID: Seen] { seen.withLock { $0 } }

    func of(_ peer: PeerID) -> Seen {
        let seen = seen.withLock { $0[peer] ?? Seen() }
        guard !isFollowed(peer) else { return seen }
        return seen.going(byLease: peers.checkIns[peer] != nil, now: now())
    }

    private func isFollowed(_ peer: PeerID) -> Bool {
        followed.withLock { $0?.contains(peer) ?? true }
    }

    /// Probes the voters more often for a while, because a status request is likely to be repeated.
    func watch() { watchedUntil.withLock { $0 = now() + Limits.watchedFor } }

    /// Whether the etcd on `peer` is running as `member`.
    func isServing(_ peer: PeerID, _ member: UInt64) -> Bool {
        if peer == peers.own { return true }
        let seen = of(peer)
        return seen.isReachable && seen.memberRuns && seen.member == member
    }

    /// Invalidates the member status of `peer`, whose etcd was just stopped.
    func memberEnds(_ peer: PeerID) {
        seen.withLock {
            $0[peer]?.memberRuns = false
            $0[peer]?.inventory = nil
        }
        state.changes.happened()
    }

    /// Clears the discarded member of `peer`, which was just assigned a new one.
    func memberBegins(_ peer: PeerID) {
        seen.withLock { $0[peer]?.discarded = 0 }
        state.changes.happened()
    }

    /// Probes a node that was just added, so that it is not shown as offline until the next round.
    /// The probe waits for the node's restart. A large cluster relies on the node's check-in.
    func probeAdded(_ id: PeerID) async {
        guard !peers.pace.isLarge, let peer = peers.peer(id) else { return }
        await probe(peer, calmAt: nil)
        // The first round-trip time includes the restart.
        if of(id).isReachable { await probe(peer, calmAt: nil) }
    }

    func run() async throws {
        await cancelWhenGracefulShutdown {
            async let _ = self.heartbeats.run()
            async let _ = self.probePatiently()
            while !Task.isCancelled {
                await self.refresh()
                do {
                    try await Tick.next(
                        every: Limits.probeEvery, offset: Limits.probeOffset,
                        skipping: Int(Limits.calmPause / Limits.probeEvery) - 1
                    ) { self.receiveHeartbeats() }
                } catch { return }
            }
        }
    }

    /// Returns true if heartbeats confirm the known state of all peers, so no probes are needed.
    func receiveHeartbeats() -> Bool {
        guard !peers.pace.isLarge, lastChange.load(ordering: .relaxed) == state.changes.number,
            peers.isCurrent
        else { return false }
        return peers.peers.keys.allSatisfy { peer in
            guard let probe = heartbeats.confirmed(peer) else { return peer == peers.own }
            seen.withLock { $0[peer]?.lastSeen = probe.lastSeen }
            return true
        }
    }

    /// Probes this round's peers concurrently, except those confirmed by a heartbeat.
    func refresh() async {
        let changeNumber = state.changes.number
        let isCalm = lastChange.exchange(changeNumber, ordering: .relaxed) == changeNumber
        // Heartbeats would make a voter write to every node each second.
        let calm = isCalm && (!peers.pace.isLarge || peers.isMember(peers.own)) ? changeNumber : nil
        await withTaskGroup(of: Void.self) { group in
            for peer in peersToProbe {
                guard let probe = heartbeats.confirmed(peer.id) else {
                    let calm = isFollowed(peer.id) ? calm : nil
                    if of(peer.id).isSlow {
                        waitLonger(for: peer)
                    } else {
                        group.addTask { await self.probe(peer, calmAt: calm) }
                    }
                    continue
                }
                seen.withLock { $0[peer.id]?.lastSeen = probe.lastSeen }
                await followers.answered(probe.reply, by: peer.id)
            }
        }
        if let own = peers.peer(peers.own) { record(own, .zero) }
        guard !isCalm else { return }
        let known = Set(peers.peers.keys)
        seen.withLock { seen in
            for peer in seen.keys where !known.contains(peer) { seen[peer] = nil }
        }
        nodes.keepOnly(known)
    }

    private var peersToProbe: [Peer] {
        guard peers.pace.isLarge else {
            followed.withLock { $0 = nil }
            return peers.peers.values.filter { $0.id != peers.own }
        }
        var facts = ProbeSchedule.Facts(
            own: peers.own, pace: peers.pace, members: Set(peers.members.members.map(\.peer)),
            checkIns: peers.checkIns)
        facts.leads = leadership.leads
        facts.isTroubled = !peers.isCurrent || !state.status.available
        facts.isWatched = watchedUntil.withLock { $0.map { now() < $0 } ?? false }
        if facts.leads {
            facts.pending = peers.leaving.union(
                all.filter { $0.value.isReachable && $0.value.member != 0 }.keys)
            facts.isRotating =
                peers.rotationRequest != nil || peers.rotation.map { $0.phase != .done } ?? false
        }
        followed.withLock { [facts] in $0 = facts.members.union(facts.pending) }
        return rota.withLock { [facts] in $0.next(facts) }.compactMap(peers.peer)
    }

    /// A node that responds late is slow, not unreachable. Its probes do not delay other probes.
    func probePatiently() async {
        await withDiscardingTaskGroup { group in
            for await peer in patientProbes.stream {
                group.addTask {
                    await self.probe(peer, calmAt: nil, isPatient: true)
                    self.awaited.withLock { _ = $0.remove(peer.id) }
                }
            }
        }
    }

    private func waitLonger(for peer: Peer) {
        guard awaited.withLock({ $0.insert(peer.id).inserted }) else { return }
        patientProbes.continuation.yield(peer)
    }

    /// `changeNumber` is the ``ChangeSignal`` counter, or nil if it changed since the last round.
    private func probe(_ peer: Peer, calmAt changeNumber: Int?, isPatient: Bool = false) async {
        let identity = state.identity
        let request = Gd2_Node_V1_ProbeRequest.with {
            $0.clusterID = identity.cluster.description
            $0.peerID = identity.peer.description
            $0.epoch = identity.epoch.number
            $0.run = followers.claim.run
        }
        let began = now()
        let clock = Date().timeIntervalSince1970
        do {
            let reply = try await nodes.probe(
                peer, request, within: isPatient ? longTimeout : Limits.probe)
            let roundTrip = now() - began
            // A regular probe may have succeeded meanwhile.
            if isPatient, seen.withLock({ $0[peer.id]?.isQuick }) == true { return }
            let middle = clock + roundTrip.seconds / 2
            let skew = Double(reply.clockNs) / 1e9 - middle
            answered(peer, reply, roundTrip, skew: skew)
            if let changeNumber {
                heartbeats.follow(
                    .init(
                        peer: peer, request: request, reply: reply, skewSeconds: skew,
                        changes: changeNumber,
                        lastSeen: now()))
            }
            await followers.answered(reply, by: peer.id)
        } catch {
            guard !Task.isCancelled, !isPatient || of(peer.id).isSlow else { return }
            guard !isOnlyBusy(peer.id, error) else {
                if !isPatient { waitLonger(for: peer) }
                return
            }
            failed(peer, error)
            if !isPatient, (error as? RPCError)?.code == .deadlineExceeded { waitLonger(for: peer) }
            if NodeRefusal.isRemoval(error) { await followers.refused(by: peer.id) }
        }
    }

    private var longTimeout: Duration { max(Limits.patientProbe, peers.pace.slowVoter) }

    /// A voter of a crowded cluster that still renews its lease is busy, not dead.
    private func isOnlyBusy(_ peer: PeerID, _ error: any Error) -> Bool {
        (error as? RPCError)?.code == .deadlineExceeded && peers.pace.isCrowded && peers.isCurrent
            && peers.checkIns[peer] != nil
            && seen.withLock { $0[peer]?.lastSeen }.map { now() - $0 < Limits.busyVoter } == true
    }

    private func answered(
        _ peer: Peer, _ reply: Gd2_Node_V1_ProbeReply, _ roundTrip: Duration, skew: Double
    ) {
        var found = Seen(reply, lastSeen: now(), roundTrip: roundTrip, skew: skew)
        found.address = nodes.address(of: peer.id)
        if reply.peerID != peer.id.description {
            found.isReachable = false
            found.message =
                "a different node (peer ID \(reply.peerID)) responded at the node's address"
        }
        let final = found
        let was = seen.withLock { seen in
            let was = seen[peer.id]
            seen[peer.id] = final
            return was
        }
        if was?.hasState(sameAs: final) != true { state.changes.happened() }
        if was?.isReachable != true, isFollowed(peer.id) {
            log.info("node is reachable", metadata: ["peer": "\(peer.name)"])
        }
        checkClock(peer, final.clockSkew)
    }

    private func failed(_ peer: Peer, _ error: any Error) {
        let known = error as? RPCError
        let why =
            known?.code == .deadlineExceeded
            ? "request timed out" : known?.message ?? "\(error)"
        let now = now()
        // Trying another address closes the connection, which may be the route to the store.
        let mayBeBusy =
            known?.code == .deadlineExceeded && peers.pace.isLarge
            && of(peer.id).unreachable(for: now) < longTimeout
        if !mayBeBusy { nodes.failed(peer.id) }
        let was = seen.withLock { seen in
            let was = seen[peer.id]
            seen[peer.id, default: Seen()].fail(why, now: now)
            return was
        }
        if was?.isReachable ?? true {
            state.changes.happened()
            log.warning(
                "node is unreachable", metadata: ["peer": "\(peer.name)", "error": "\(why)"])
        }
    }

    private func record(_ peer: Peer, _ skew: Duration) {
        Gauge(label: "gd2_peer_clock_skew_seconds", dimensions: [("peer", peer.name)])
            .record(skew.seconds)
    }

    private func checkClock(_ peer: Peer, _ skew: Duration) {
        let isWrong = abs(skew.seconds) > Limits.clockSkewMax.seconds
        let isNotable = skewed.withLock { skewed in
            isWrong ? skewed.insert(peer.id).inserted : skewed.remove(peer.id) != nil
        }
        if isWrong || isNotable || isFollowed(peer.id) { record(peer, skew) }
        guard isNotable else { return }
        if isWrong {
            log.warning(
                "clock skew detected",
                metadata: ["peer": "\(peer.name)", "ahead.ms": "\(Int64(skew.seconds * 1_000))"])
        } else {
            log.notice("clock skew resolved", metadata: ["peer": "\(peer.name)"])
        }
    }
}
