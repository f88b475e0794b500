import Certificates
import FoundationEssentials
import GRPCCore
import GlusterModel
import Logging
import Membership
import ServiceLifecycle
import StoreAPI
import Synchronization

/// Rotates the CAs. Every node follows the phase in the store, and the leader's node advances it.
final class CARotationController: Service {
    private let node: NodeParts
    private let engine: any RaftEngine
    private let store: any KeyValueStore
    private let liveness: Liveness
    private let leadership: Leadership
    private let follower: AuthorityFollower
    let revocation: RevocationController
    private let logged = Mutex("")

    init(
        node: NodeParts, engine: any RaftEngine, store: any KeyValueStore, liveness: Liveness,
        leadership: Leadership, callers: NodeCallers, revocation: RevocationController
    ) {
        self.node = node
        self.engine = engine
        self.store = store
        self.liveness = liveness
        self.leadership = leadership
        self.revocation = revocation
        follower = AuthorityFollower(node: node, callers: callers)
    }

    private var keys: StoreKeys { node.state.keys }

    func run() async throws {
        await cancelWhenGracefulShutdown {
            while !Task.isCancelled {
                let seen = self.node.state.changes.number
                do {
                    if try await self.reconcile() { try await self.restart() }
                    self.logged.withLock { $0 = "" }
                } catch { self.failed(error) }
                let changes = self.node.state.changes
                do { try await changes.pause(since: seen) { self.isCalm } } catch { return }
            }
        }
    }

    private var isCalm: Bool {
        let peers = node.peers
        return peers.isCurrent && peers.rotation.map { $0.phase == .done } ?? true
            && peers.rotationRequest == nil && peers.removedHolders.isEmpty
            && logged.withLock(\.isEmpty)
    }

    private func restart() async throws {
        // So that the nodes do not all restart at the same moment.
        try await Task.sleep(for: .milliseconds(Int64.random(in: 0...Limits.renewalSpreadMs)))
        node.restart.soon()
        // The process exits during this sleep.
        try await Task.sleep(for: Limits.nodeCall)
    }

    /// Logs each error only once, because the step is retried every second.
    private func failed(_ error: any Error) {
        guard !Task.isCancelled else { return }
        let text = (error as? RPCError)?.message ?? "\(error)"
        let isNotable = logged.withLock { logged in
            defer { logged = text }
            return logged != text
        }
        if isNotable {
            node.log.warning("CA rotation step failed; retrying", metadata: ["error": "\(text)"])
        }
    }

    /// Runs this node's next step and, on the leader, the cluster's next step. Returns true if
    /// gd2-store must restart to present its new certificate.
    func reconcile() async throws -> Bool {
        // A stale view may show a phase that has already finished. So does an adopted store, until
        // `ClusterAdoption.markNodes` has run.
        let identity = node.state.identity
        let isAdopting = identity.adoptedSnapshot != nil && identity.recovering != nil
        guard node.peers.isCurrent, !isAdopting else {
            await node.authorities.refresh(node.role)
            return false
        }
        let known = try node.peers.rotation.map(KnownRotation.init)
        let isPast = known.map(isSuperseded) ?? false
        if let known, !isPast, try await follower.follow(known) { return true }
        await node.authorities.refresh(node.role)
        guard leadership.leads else {
            revocation.rest()
            return false
        }
        if isPast {
            node.log.notice("the store has older CAs than this node; starting a CA rotation")
            try await begin(after: nil)
        } else if let known, known.phase != .done {
            try await step(known)
        } else if node.peers.rotationRequest != nil {
            try await begin(after: nil)
        }
        try await revocation.noteHolders()
        if try await revocation.reconcile() { try await begin(after: nil) }
        return false
    }

    private func isSuperseded(_ known: KnownRotation) -> Bool {
        let trusted = node.certificates.fingerprints(node.certificates.roots("node-ca"))
        return known.rotation.isSuperseded(trusted: trusted, shown: node.authorities.shown)
    }

    // MARK: The leader's steps

    private func step(_ known: KnownRotation) async throws {
        let own = node.authorities.inventory
        let restartSlot = node.peers.restartSlot
        switch known.rotation.next(peers, own: own, restartSlot: restartSlot) {
        case .wait: break
        case .restartMember(let peer):
            guard try await takeRestartSlot(for: peer, after: restartSlot) else { return }
            try await restart(peer, known)
        case .moveLead(let heir):
            let members = node.peers.members.members
            guard let member = members.first(where: { $0.peer == heir }) else { return }
            try await engine.moveLead(to: member.id)
        case .advance(let phase): try await advance(to: phase)
        case .startOver: try await begin(after: known)
        }
    }

    /// The nodes that this node has probed. In a large cluster, only the leader's node probes all
    /// nodes, in turn.
    var queriedPeers: [RotationPeer] {
        let polled = Set(liveness.all.keys)
        return peers.filter { $0.peer == node.own || polled.contains($0.peer) }
    }

    private var peers: [RotationPeer] {
        let members = node.peers.members.members
        return node.peers.peers.values.map { peer in
            let isOwn = peer.id == node.own
            let seen = liveness.of(peer.id)
            let member = members.first { $0.peer == peer.id }
            let role: RotationPeer.Role =
                member.map { member in
                    let isHealthy = liveness.isServing(peer.id, member.id)
                    return member.isLearner
                        ? .learner(isHealthy: isHealthy)
                        : .voter(isHealthy: isHealthy, isLeader: isOwn && leadership.leads)
                } ?? .client
            return RotationPeer(
                peer: peer.id, name: peer.name, isReachable: isOwn || seen.isReachable, role: role,
                inventory: isOwn ? node.authorities.inventory : seen.inventory)
        }
    }

    /// Whether the member on `peer` may restart now. False if another leader has since given the
    /// slot to a different member.
    private func takeRestartSlot(for peer: PeerID, after last: PeerID?) async throws -> Bool {
        if peer == last { return true }
        let found = try await store.get(keys.restartSlot)
        let known = try found.map {
            try RecordCoding.decode(StoredMemberTurn.self, from: $0.value).peer
        }
        guard known == last else { return false }
        let value = try RecordCoding.encode(StoredMemberTurn(peer: peer))
        let result = try await store.txn(
            if: [Self.unchanged(keys.restartSlot, found)],
            then: [.put(key: keys.restartSlot, value: value)])
        guard result.succeeded else { return false }
        try await node.peers.wait(for: result.revision)
        return true
    }

    private static func unchanged(_ key: String, _ found: KeyValue?) -> Compare {
        .modRevision(key: key, equals: found?.modRevision ?? 0)
    }

    private func restart(_ peer: PeerID, _ known: KnownRotation) async throws {
        let trusted =
            known.phase == .trusting
            ? known.rotation.oldMember.union([known.rotation.new.member])
            : [known.rotation.new.member]
        guard peer != node.own else { return try await node.role.restart(trusting: trusted) }
        guard let other = node.peers.peer(peer) else { return }
        liveness.memberEnds(peer)
        try await node.nodes.restartMember(on: other, trusting: trusted)
    }

    private func advance(to phase: RotationPhase) async throws {
        guard let found = try await store.get(keys.authorities) else { return }
        var record = try RecordCoding.decode(StoredCARotation.self, from: found.value)
        // Another node may have been the leader in the meantime.
        guard record == node.peers.rotation else { return }
        record.phase = phase
        if phase == .done { record.ended = Int64(Date().timeIntervalSince1970) }
        let result = try await store.txn(
            if: [.modRevision(key: keys.authorities, equals: found.modRevision)],
            then: [
                .put(
                    key: keys.authorities,
                    value: RecordCoding.encode(record, updating: found.value)),
                .delete(key: keys.restartSlot),
            ])
        guard result.succeeded else { return }
        node.log.notice("CA rotation phase changed", metadata: ["phase": "\(phase.rawValue)"])
        try await node.peers.wait(for: result.revision)
    }

    /// Creates the new CAs. `running` is an unfinished rotation whose keys all voters have lost.
    private func begin(after running: KnownRotation?) async throws {
        let found = try await store.get(keys.authorities)
        let record = try found.map {
            try RecordCoding.decode(StoredCARotation.self, from: $0.value)
        }
        guard record == node.peers.rotation else { return }
        let certificates = node.certificates
        let now = Date()
        let old = try RetiringAuthorities(after: running, certificates).stored
        let next = StoredCARotation(
            phase: .trusting, began: Int64(now.timeIntervalSince1970), old: old,
            new: try certificates.makeNext(now: now))
        try await revocation.holders.give(to: node.own)
        let result = try await store.txn(
            if: [Self.unchanged(keys.authorities, found)],
            then: [
                .put(key: keys.authorities, value: RecordCoding.encode(next)),
                .delete(key: keys.rotationRequest), .delete(key: keys.restartSlot),
            ])
        guard result.succeeded else { return try certificates.dropNext() }
        node.log.notice("CA rotation phase changed", metadata: ["phase": "trusting"])
        try await node.peers.wait(for: result.revision)
    }
}
