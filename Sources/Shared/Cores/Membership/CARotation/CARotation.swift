public import GlusterModel

/// What a node still needs to complete a phase.
public struct PendingNode: Hashable, Sendable {
    public enum What: Hashable, Sendable {
        case unreachable
        /// Its gd2-store has not reported its CAs, because it is too old or has just started.
        case unreported
        case trust
        case certificate
        case keys
        /// Its etcd is not running.
        case member
        /// Its etcd must be restarted.
        case restart
        case memberCertificate
        /// It still trusts the old CA, or holds its key.
        case retirement
    }

    public var peer: PeerID
    public var name: String
    public var what: What
}

/// The next action of the node whose etcd member is the leader.
public enum RotationStep: Hashable, Sendable {
    case wait
    /// A member only reads its trusted CAs at startup.
    case restartMember(PeerID)
    /// Transfers leadership before the leader restarts, or to a member that has the new keys.
    case moveLead(to: PeerID)
    case advance(to: RotationPhase)
    /// No voter has the keys of the new CAs any more, so the rotation starts over with fresh ones.
    case startOver
}

/// A rotation of both CAs. Decides the next step from the nodes' reports.
public struct CARotation: Hashable, Sendable {
    public var phase: RotationPhase
    /// The previously trusted CAs. There are several if the rotation started over.
    public var oldNode: Set<String>
    public var oldMember: Set<String>
    public var new: AuthorityNames

    public init(
        phase: RotationPhase, oldNode: Set<String>, oldMember: Set<String>, new: AuthorityNames
    ) {
        self.phase = phase
        self.oldNode = oldNode
        self.oldMember = oldMember
        self.new = new
    }

    /// Returns the next step. `own` is the state of the coordinating node. `restartSlot` is the
    /// node whose member was restarted last in this phase or restarts next, according to the store.
    public func next(
        _ peers: [RotationPeer], own: KeyInventory, restartSlot: PeerID?
    ) -> RotationStep {
        guard phase != .done else { return .wait }
        guard hasNewKeys(own) else { return withoutKeys(peers) }
        let lacking = pendingNodes(peers)
        if lacking.isEmpty { return .advance(to: phase.next) }
        return restart(peers, lacking, restartSlot)
    }

    /// Whether a node that trusts `trusted` on TCP 24008 and presents a certificate signed by
    /// `shown` has seen a later rotation, which means that the store was restored to an earlier
    /// state. A node that followed this record would trust only CAs whose keys no longer exist.
    public func isSuperseded(trusted: Set<String>, shown: String) -> Bool {
        let known = oldNode.union([new.node])
        // A running rotation can add and drop CAs that were never used.
        return phase == .done
            ? !trusted.isSubset(of: known) : !shown.isEmpty && !known.contains(shown)
    }

    private var newKeys: Set<String> { [new.node, new.member] }

    private func hasNewKeys(_ has: KeyInventory) -> Bool {
        has.keys.union(has.nextKeys).isSuperset(of: newKeys)
    }

    /// The node that created the keys may be down, or have lost leadership before sharing them.
    private func withoutKeys(_ peers: [RotationPeer]) -> RotationStep {
        let others = peers.filter { $0.isVoter && !$0.isLeader }.sorted { $0.peer < $1.peer }
        if let heir = others.first(where: {
            $0.isHealthy && ($0.inventory.map(hasNewKeys) ?? false)
        }
        ) {
            return .moveLead(to: heir.peer)
        }
        let mayHave = others.contains { peer in
            guard peer.isReachable, let has = peer.inventory else { return true }
            return hasNewKeys(has)
        }
        return mayHave ? .wait : .startOver
    }

    // MARK: Members

    /// Restarts members one at a time, and only while every voter is healthy. The leader goes last,
    /// and transfers leadership first if it can. A previous leader may have begun a restart that is
    /// not visible yet, so the member in `restartSlot` keeps its turn until it is up to date.
    private func restart(
        _ peers: [RotationPeer], _ lacking: [PendingNode], _ restartSlot: PeerID?
    ) -> RotationStep {
        let due = Set(lacking.filter { $0.what == .restart }.map(\.peer))
        let members = peers.filter(\.isMember).sorted { $0.peer < $1.peer }
        guard !due.isEmpty, members.filter(\.isVoter).allSatisfy(\.isHealthy) else {
            return .wait
        }
        let inTurn = restartSlot.map { due.contains($0) ? [$0] : due } ?? due
        let ranked = members.filter { inTurn.contains($0.peer) }.sorted { left, right in
            (rank(left), left.peer) < (rank(right), right.peer)
        }
        guard let first = ranked.first else { return .wait }
        let others = members.filter { $0.isVoter && $0.peer != first.peer }
        guard first.isLeader, !others.isEmpty else { return .restartMember(first.peer) }
        let heir = others.first { $0.inventory.map(hasNewKeys) ?? false }
        return heir.map { .moveLead(to: $0.peer) } ?? .wait
    }

    private func rank(_ peer: RotationPeer) -> Int {
        peer.isLeader ? 2 : peer.isVoter ? 1 : 0
    }

    // MARK: What is missing

    /// Returns at most one item per node, sorted by node name.
    public func pendingNodes(_ peers: [RotationPeer]) -> [PendingNode] {
        peers.compactMap { peer in
            pendingReason(peer).map { PendingNode(peer: peer.peer, name: peer.name, what: $0) }
        }.sorted { ($0.name, $0.peer) < ($1.name, $1.peer) }
    }

    private func pendingReason(_ peer: RotationPeer) -> PendingNode.What? {
        if phase == .done { return nil }
        guard peer.isReachable else { return .unreachable }
        guard let has = peer.inventory else { return .unreported }
        switch phase {
        case .trusting: return missingTrust(peer, has)
        case .issuing: return missingCertificates(peer, has)
        case .retiring: return missingRetirement(peer, has)
        case .done: return nil
        }
    }

    private func missingTrust(_ peer: RotationPeer, _ has: KeyInventory) -> PendingNode.What? {
        guard has.node.trusted.isSuperset(of: oldNode.union([new.node])) else { return .trust }
        guard peer.isMember else { return nil }
        guard has.keys.union(has.nextKeys).isSuperset(of: newKeys) else { return .keys }
        guard peer.isHealthy, let member = has.member else { return .member }
        return member.trusted.isSuperset(of: oldMember.union([new.member])) ? nil : .restart
    }

    private func missingCertificates(_ peer: RotationPeer, _ has: KeyInventory) -> PendingNode.What?
    {
        guard has.node.shown == new.node else { return .certificate }
        guard peer.isMember else { return nil }
        guard has.keys == newKeys else { return .keys }
        guard peer.isHealthy, let member = has.member else { return .member }
        return member.shown == new.member ? nil : .memberCertificate
    }

    private func missingRetirement(_ peer: RotationPeer, _ has: KeyInventory) -> PendingNode.What? {
        guard has.node.trusted == [new.node], has.nextKeys.isEmpty, has.keys.isSubset(of: newKeys)
        else { return .retirement }
        guard peer.isMember else { return nil }
        guard has.keys == newKeys else { return .keys }
        guard peer.isHealthy, let member = has.member else { return .member }
        return member.trusted == [new.member] ? nil : .restart
    }
}
