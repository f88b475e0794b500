import EtcdAPI
import GD2Error
import GRPCCore
import GlusterModel
import Logging
import Membership
import Metrics
import ServiceLifecycle
import StoreAPI
import Synchronization

/// Runs on the leader's node and applies the membership plan, one step at a time.
final class MembershipController: Service {
    private let node: NodeParts
    private let engine: any RaftEngine
    private let liveness: Liveness
    private let store: any KeyValueStore
    private let leadership: Leadership
    private let observer: MemberObserver
    private let assigner: MemberAssigner
    private let removal: PeerRemoval
    private let list: MemberList
    /// The last failure that was logged.
    private let logged = Mutex("")

    init(
        node: NodeParts, engine: any RaftEngine, liveness: Liveness, store: any KeyValueStore,
        leadership: Leadership, observer: MemberObserver, holders: KeyHolders
    ) {
        self.node = node
        self.engine = engine
        self.liveness = liveness
        self.store = store
        self.leadership = leadership
        self.observer = observer
        assigner = MemberAssigner(
            node: node, engine: engine, liveness: liveness, holders: holders)
        removal = PeerRemoval(node: node, liveness: liveness, store: store, holders: holders)
        list = MemberList { try await engine.members() }
    }

    func run() async throws {
        await cancelWhenGracefulShutdown {
            while !Task.isCancelled {
                let changes = self.node.state.changes
                let seen = changes.number
                let led = self.leadership.leads
                await self.reconcile()
                if self.leadership.leads != led { changes.happened() }
                do { try await changes.pause(since: seen) { self.isCalm } } catch { return }
            }
        }
    }

    private var isCalm: Bool {
        !leadership.leads || leadership.isSettled && node.peers.leaving.isEmpty
    }

    /// Takes at most one step, and logs why it failed.
    func reconcile() async {
        do { try await takeStep() } catch {
            let text = (error as? RPCError)?.message ?? "\(error)"
            leadership.plan(text)
            leadership.settle(false)
            guard leadership.leads else { return }
            let isNotable = logged.withLock { logged in
                defer { logged = text }
                return logged != text
            }
            if isNotable {
                node.log.warning("failed to update store members", metadata: ["error": "\(text)"])
            }
        }
    }

    /// The plan removes members without a peer, and the directory omits unreadable peers.
    private func requireReadablePeers(of members: [Etcdserverpb_Member]) async throws {
        for peer in members.compactMap({ PeerID($0.name) }) where !node.peers.knows(peer) {
            guard let stored = try await store.get(node.state.keys.peer(peer)) else { continue }
            do { _ = try RecordCoding.decode(Peer.self, from: stored.value) } catch {
                throw GD2Error(
                    .unavailable,
                    "cannot read the stored configuration of node \(peer); run glustercli doctor")
            }
        }
    }

    private func takeStep() async throws {
        guard await node.role.record?.member != nil,
            let status = try? await engine.status(within: Limits.upstreamProbeTime),
            status.leader == status.header.memberID, status.leader != 0
        else { return leadership.lose() }
        leadership.take()
        let listed = try await list.members(at: status)
        let members = observer.members(listed, leader: status.leader)
        if let refusal = node.schema.refusal {
            leadership.plan(refusal)
            return try await giveLeadAway(members)
        }
        try await requireReadablePeers(of: listed)
        // The first member restarts when others join, and must not appear ready before that.
        let isPending = await assigner.takesUsualTimes(members)
        if !isPending { try await publish(members) }
        do {
            if try await assigner.converge(members, listed) { return leadership.settle(false) }
        } catch {
            if isPending { try await publish(members) }
            throw error
        }
        let step = MembershipPlan.next(
            members: members, candidates: observer.candidates,
            settings: node.configuration.membership)
        try await execute(step)
        leadership.settle(step.isIdle)
        try await removal.finish { peer in members.contains { $0.peer == peer } }
    }

    /// Writes `cluster/members`, by which every node finds the voters.
    private func publish(_ members: [Membership.Member]) async throws {
        let stored = StoredMembers(
            members: members.compactMap { member in
                member.peer.map { .init(id: member.id, peer: $0, isLearner: member.isLearner) }
            })
        Gauge(label: "gd2_etcd_voters").record(Int64(members.count { !$0.isLearner }))
        guard stored != node.peers.members || !node.peers.isCurrent else { return }
        let key = node.state.keys.members
        if let found = try await store.get(key),
            (try? RecordCoding.decode(StoredMembers.self, from: found.value)) == stored
        {
            return
        }
        let value = try RecordCoding.encode(stored)
        _ = try await store.txn(if: [], then: [.put(key: key, value: value)])
    }

    /// Transfers leadership, because a build that may not write to the store must not manage its
    /// members either.
    private func giveLeadAway(_ members: [Membership.Member]) async throws {
        let present = node.schema.present ?? .max
        let other = members.first { member in
            guard !member.isLearner, !member.isLeader, member.isHealthy, let peer = member.peer
            else { return false }
            return liveness.of(peer).schema >= present
        }
        guard let other else { return }
        try await engine.moveLead(to: other.id)
        node.log.notice(
            "leadership transferred", metadata: ["member": "\(String(other.id, radix: 16))"])
    }

    private func execute(_ step: MembershipStep) async throws {
        switch step {
        case .nothing: leadership.plan("no membership changes needed")
        case .wait(let why): leadership.plan("waiting: \(why)")
        case .addLearner(let peer): try await addLearner(peer)
        case .promote(let member, let peer):
            let name = node.peers.name(of: peer)
            leadership.plan(
                "waiting for \(name) to sync its copy of the store (etcd) so that it can "
                    + "become a voter")
            guard try await engine.promote(member) else { return }
            node.log.notice("voter added", metadata: ["peer": "\(name)"])
        case .remove(let member, let peer, let reason):
            let name = peer.map(node.peers.name)
            leadership.plan("removing \(name ?? "an etcd member"): \(reason)")
            try await engine.remove(member)
            node.log.notice(
                "member removed",
                metadata: [
                    "member": "\(String(member, radix: 16))", "peer": "\(name ?? "none")",
                    "reason": "\(reason)",
                ])
        case .moveLeader(let member, let peer):
            leadership.plan("transferring etcd leadership to \(node.peers.name(of: peer))")
            try await engine.moveLead(to: member)
        }
    }

    private func addLearner(_ peer: PeerID) async throws {
        guard let known = node.peers.peer(peer) else { return }
        leadership.plan("adding \(known.name) as a learner (non-voting etcd member)")
        let prepared = try await assigner.prepare(known)
        let member = try await engine.addLearner(at: prepared.url)
        node.log.notice(
            "learner added",
            metadata: ["peer": "\(known.name)", "member": "\(String(member, radix: 16))"])
        var members = node.peers.members
        members.members.append(.init(id: member, peer: peer, isLearner: true))
        node.peers.members = members
    }
}
