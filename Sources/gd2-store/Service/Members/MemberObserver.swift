import EtcdAPI
import GlusterModel
import Membership
import StoreAPI
import Synchronization

/// This node's view of members and peers, as input for the planner.
final class MemberObserver: Sendable {
    private let peers: PeerDirectory
    private let liveness: Liveness
    private let now: Now
    /// When each member was first seen to be unhealthy.
    private let unhealthySince = Mutex<[UInt64: ContinuousClock.Instant]>([:])

    init(peers: PeerDirectory, liveness: Liveness, now: @escaping Now = { .now }) {
        self.peers = peers
        self.liveness = liveness
        self.now = now
    }

    /// The members recorded in the store. Available on any node, not only the leader.
    var stored: [Membership.Member] {
        peers.members.members.map { member in
            Membership.Member(
                id: member.id, peer: member.peer, isLearner: member.isLearner,
                isHealthy: liveness.isServing(member.peer, member.id))
        }
    }

    /// Converts the member list of the leader's etcd.
    func members(
        _ listed: [Etcdserverpb_Member], leader: UInt64
    ) -> [Membership.Member] {
        let now = now()
        var since = unhealthySince.withLock { $0 }
        let members = listed.map { member in
            let peer = owner(of: member)
            let isHealthy = peer.map { liveness.isServing($0, member.id) } ?? false
            if isHealthy {
                since[member.id] = nil
            } else if since[member.id] == nil {
                since[member.id] = now
            }
            return Membership.Member(
                id: member.id, peer: peer, isLearner: member.isLearner,
                isLeader: member.id == leader, isStarted: !member.name.isEmpty,
                isHealthy: isHealthy, unhealthyFor: since[member.id].map { now - $0 } ?? .zero,
                isAbandoned: peer.map { hasNothing(of: member, $0) } ?? false)
        }
        let ids = Set(listed.map(\.id))
        let known = since.filter { ids.contains($0.key) }
        unhealthySince.withLock { $0 = known }
        return members
    }

    /// A member that has run must not run without its data, even if the data that the node
    /// discarded belonged to an earlier member.
    private func hasNothing(of member: Etcdserverpb_Member, _ peer: PeerID) -> Bool {
        let seen = liveness.of(peer)
        return peer != peers.own && seen.discarded != 0 && seen.member == 0 && !member.name.isEmpty
    }

    /// Finds a member's node by its name. A member has no name until it starts, so the fallbacks
    /// are its ID and the host in its URL.
    private func owner(of member: Etcdserverpb_Member) -> PeerID? {
        if let peer = PeerID(member.name) { return peers.knows(peer) ? peer : nil }
        if let known = liveness.all.first(where: { $0.value.member == member.id }) {
            return known.key
        }
        if let known = peers.members.members.first(where: { $0.id == member.id }) {
            return known.peer
        }
        let hosts = member.peerUrls.compactMap { PeerPort(memberURL: $0)?.host }
        return peers.peers.values.first { !Set($0.addresses).isDisjoint(with: hosts) }?.id
    }

    var candidates: [Candidate] {
        let now = now()
        let leaving = peers.leaving
        return peers.peers.values.map { peer in
            let seen = liveness.of(peer.id)
            let isOwn = peer.id == peers.own
            // A replacement is in maintenance only until its disks are checked. If it could not
            // vote meanwhile, three voters would shrink to one, and interrupt the command.
            let isReplacement = peer.replacedName != nil && peer.restoration == nil
            return Candidate(
                peer: peer.id, name: peer.name, isReachable: isOwn || seen.isReachable,
                unreachableFor: isOwn ? .zero : seen.unreachable(for: now),
                isLeaving: leaving.contains(peer.id),
                isInMaintenance: peer.isInMaintenance && !isReplacement,
                mayVote: peer.metadata["_voter"] != "never",
                isWitness: peer.isWitness,
                zone: peer.metadata["_zone"] ?? "")
        }
    }
}
