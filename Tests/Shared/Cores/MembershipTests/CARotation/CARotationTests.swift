import GlusterModel
import Membership
import Testing

private let old = AuthorityNames(node: "n1", member: "m1")
private let new = AuthorityNames(node: "n2", member: "m2")

private func exchange(_ phase: RotationPhase) -> CARotation {
    CARotation(phase: phase, oldNode: [old.node], oldMember: [old.member], new: new)
}

private let voter = RotationPeer.Role.voter(isHealthy: true, isLeader: false)
private let leader = RotationPeer.Role.voter(isHealthy: true, isLeader: true)

/// Returns the inventory of a node that is ready for the phase after `phase`.
private func ready(_ phase: RotationPhase, isMember: Bool = true) -> KeyInventory {
    let (node, member, shown): (Set<String>, Set<String>, AuthorityNames) =
        switch phase {
        case .trusting: (["n1", "n2"], ["m1", "m2"], old)
        case .issuing: (["n1", "n2"], ["m1", "m2"], new)
        case .retiring, .done: (["n2"], ["m2"], new)
        }
    return KeyInventory(
        node: Holding(trusted: node, shown: shown.node),
        member: isMember ? Holding(trusted: member, shown: shown.member) : nil,
        keys: isMember ? [shown.node, shown.member] : [],
        nextKeys: isMember && phase == .trusting ? [new.node, new.member] : [])
}

private func peer(
    _ number: UInt64, _ role: RotationPeer.Role, _ inventory: KeyInventory?,
    isReachable: Bool = true
) -> RotationPeer {
    RotationPeer(
        peer: PeerID(high: 0, low: number), name: "h\(number)", isReachable: isReachable,
        role: role, inventory: inventory)
}

@Suite struct CARotationTests {
    @Test(
        arguments: zip(
            [RotationPhase.trusting, .issuing, .retiring],
            [.issuing, .retiring, RotationPhase.done]
        ))
    func aPhaseAdvancesWhenEveryNodeIsReady(_ phase: RotationPhase, _ next: RotationPhase) {
        var peers = [
            peer(1, leader, ready(phase)), peer(2, voter, ready(phase)),
            peer(3, .client, ready(phase, isMember: false)),
        ]
        #expect(
            exchange(phase).next(peers, own: ready(phase), restartSlot: nil) == .advance(to: next))
        peers[2].isReachable = false
        #expect(exchange(phase).next(peers, own: ready(phase), restartSlot: nil) == .wait)
        #expect(exchange(phase).pendingNodes(peers).map(\.what) == [.unreachable])
        #expect(exchange(phase).pendingNodes(peers).map(\.name) == ["h3"])
        peers[2].isReachable = true
        peers[2].inventory = nil
        #expect(exchange(phase).pendingNodes(peers).map(\.what) == [.unreported])
    }

    @Test func aRecordIsSupersededIfANodeHasAnUnknownCA() {
        let done = exchange(.done)
        #expect(!done.isSuperseded(trusted: ["n2"], shown: "n2"))
        // The node was offline during the rotation.
        #expect(!done.isSuperseded(trusted: ["n1", "n2"], shown: "n1"))
        #expect(done.isSuperseded(trusted: ["n3"], shown: "n3"))
        #expect(done.isSuperseded(trusted: ["n2", "n3"], shown: "n2"))
        for phase in [RotationPhase.trusting, .issuing, .retiring] {
            #expect(!exchange(phase).isSuperseded(trusted: ["n1"], shown: "n1"))
            #expect(!exchange(phase).isSuperseded(trusted: ["n2"], shown: "n2"))
            // CA n0 is from an earlier attempt whose keys were lost.
            #expect(!exchange(phase).isSuperseded(trusted: ["n1", "n0"], shown: "n1"))
            #expect(exchange(phase).isSuperseded(trusted: ["n3"], shown: "n3"))
        }
    }

    @Test func reportsEachMissingPrerequisite() {
        func pendingReason(
            _ phase: RotationPhase, _ change: (inout KeyInventory) -> Void
        ) -> [PendingNode.What] {
            var inventory = ready(phase)
            change(&inventory)
            return exchange(phase).pendingNodes([peer(1, voter, inventory)]).map(\.what)
        }
        #expect(pendingReason(.trusting) { $0.node.trusted = ["n1"] } == [.trust])
        #expect(pendingReason(.trusting) { $0.nextKeys = [] } == [.keys])
        #expect(pendingReason(.trusting) { $0.member = nil } == [.member])
        #expect(pendingReason(.trusting) { $0.member?.trusted = ["m1"] } == [.restart])
        #expect(pendingReason(.issuing) { $0.node.shown = "n1" } == [.certificate])
        #expect(pendingReason(.issuing) { $0.keys = ["n1", "m2"] } == [.keys])
        #expect(pendingReason(.issuing) { $0.member?.shown = "m1" } == [.memberCertificate])
        #expect(pendingReason(.retiring) { $0.node.trusted.insert("n1") } == [.retirement])
        #expect(pendingReason(.retiring) { $0.keys = ["n1", "m1"] } == [.retirement])
        #expect(pendingReason(.retiring) { $0.member?.trusted = ["m1", "m2"] } == [.restart])
        let dead = RotationPeer.Role.voter(isHealthy: false, isLeader: false)
        #expect(
            exchange(.retiring).pendingNodes([peer(1, dead, ready(.retiring))]).map(\.what) == [
                .member
            ])
    }

    @Test func membersRestartOneAtATimeWithTheLeaderLast() {
        let due = ready(.issuing)
        var peers = [
            peer(1, leader, due), peer(2, voter, due), peer(3, voter, due),
            peer(4, .learner(isHealthy: true), due),
        ]
        let exchange = exchange(.retiring)
        // gd2-store is ready on every node.
        for index in peers.indices { peers[index].inventory?.node.trusted = ["n2"] }
        let own = ready(.retiring)
        #expect(exchange.next(peers, own: own, restartSlot: nil) == .restartMember(peers[3].peer))
        peers[3].inventory = ready(.retiring)
        #expect(exchange.next(peers, own: own, restartSlot: nil) == .restartMember(peers[1].peer))
        peers[1].role = .voter(isHealthy: false, isLeader: false)
        #expect(exchange.next(peers, own: own, restartSlot: nil) == .wait)
        peers[1].role = voter
        peers[1].inventory = ready(.retiring)
        #expect(exchange.next(peers, own: own, restartSlot: nil) == .restartMember(peers[2].peer))
        peers[2].inventory = ready(.retiring)
        #expect(exchange.next(peers, own: own, restartSlot: nil) == .moveLead(to: peers[1].peer))
        peers[0].role = voter
        peers[1].role = leader
        #expect(exchange.next(peers, own: own, restartSlot: nil) == .restartMember(peers[0].peer))
    }

    @Test func theOnlyVoterRestartsItself() {
        var own = ready(.trusting)
        own.member?.trusted = ["m1"]
        let peers = [peer(1, leader, own)]
        #expect(
            exchange(.trusting).next(peers, own: own, restartSlot: nil)
                == .restartMember(peers[0].peer))
    }

    @Test func rotationStartsOverWithoutTheNewKeys() {
        var own = ready(.trusting)
        own.nextKeys = []
        #expect(
            exchange(.trusting).next([peer(1, leader, own)], own: own, restartSlot: nil)
                == .startOver)
        own.keys = ["n1", "m1"]
        #expect(
            exchange(.retiring).next([peer(1, leader, own)], own: own, restartSlot: nil)
                == .startOver)
        #expect(exchange(.done).next([peer(1, leader, own)], own: own, restartSlot: nil) == .wait)
    }

    /// The current leader may not have received the keys yet from the node that created them.
    @Test func anotherVoterWithTheNewKeysBecomesLeader() {
        let without = ready(.trusting, isMember: false)
        func next(_ other: RotationPeer) -> RotationStep {
            exchange(.trusting).next(
                [peer(1, leader, without), other], own: without, restartSlot: nil)
        }
        let holder = peer(2, voter, ready(.trusting))
        #expect(next(holder) == .moveLead(to: holder.peer))
        #expect(next(peer(2, voter, ready(.trusting), isReachable: false)) == .wait)
        #expect(next(peer(2, voter, nil)) == .wait)
        let dead = RotationPeer.Role.voter(isHealthy: false, isLeader: false)
        #expect(next(peer(2, dead, ready(.trusting))) == .wait)
        #expect(next(peer(2, voter, without)) == .startOver)
        #expect(next(peer(2, .client, without)) == .startOver)
    }

    @Test func leadershipMovesOnlyToAVoterWithTheNewKeys() {
        var own = ready(.trusting)
        own.member?.trusted = ["m1"]
        var other = ready(.trusting)
        other.nextKeys = []
        let peers = [peer(1, leader, own), peer(2, voter, other), peer(3, voter, ready(.trusting))]
        let exchange = exchange(.trusting)
        #expect(exchange.next(peers, own: own, restartSlot: nil) == .moveLead(to: peers[2].peer))
        #expect(exchange.next(Array(peers[..<2]), own: own, restartSlot: nil) == .wait)
    }

    @Test func theRestartSlotHolderRestartsFirst() {
        var due = ready(.trusting)
        due.member?.trusted = ["m1"]
        var peers = [
            peer(1, leader, ready(.trusting)), peer(2, voter, due), peer(3, voter, due),
        ]
        func next() -> RotationStep {
            exchange(.trusting).next(peers, own: ready(.trusting), restartSlot: peers[2].peer)
        }
        #expect(next() == .restartMember(peers[2].peer))
        peers[2].inventory = ready(.trusting)
        #expect(next() == .restartMember(peers[1].peer))
    }
}
