import GlusterModel
import Membership
import StoreAPI
import StoreTesting
import Testing

@testable import StoreService

/// A CA rotation, from request to completion.
@Suite struct CARotationControllerTests {
    private struct Keepers {
        let node: TestNode
        let authorities: CARotationController

        init(_ node: TestNode) {
            self.node = node
            let callers = NodeCallers(
                certificates: node.node.certificates, peers: node.node.peers, pairing: Pairing(),
                invitations: Invitations(), isOpen: false)
            let time = node.time
            authorities = CARotationController(
                node: node.node, engine: node.etcd, store: node.store, liveness: node.liveness,
                leadership: node.leadership, callers: callers,
                revocation: RevocationController(
                    node: node.node, store: node.store, liveness: node.liveness,
                    leadership: node.leadership, holders: node.holders, now: { time.now }))
        }

        /// Returns true if gd2-store must restart.
        func reconcile() async throws -> Bool {
            await node.liveness.refresh()
            await node.membership.reconcile()
            try await node.synced()
            let restarts = try await authorities.reconcile()
            try await node.synced()
            return restarts
        }

        var phase: RotationPhase? { node.node.peers.rotation?.phase }

        /// Runs the controllers until the rotation reaches `phase` or gd2-store must restart.
        func reach(_ phase: RotationPhase) async throws -> Bool {
            for _ in 0..<20 {
                if self.phase == phase { return true }
                if try await reconcile() { return false }
            }
            Issue.record("the rotation stays in \(String(describing: self.phase))")
            return true
        }

        var trusted: Set<String> {
            let certificates = node.node.certificates
            return certificates.fingerprints(certificates.roots("node-ca"))
        }
    }

    private static func request(_ node: TestNode) async throws {
        try await node.write(node.keys.rotationRequest, StoredRotationRequest(requestedAt: 1))
        try await node.synced()
    }

    @Test func rotationLeavesOnlyTheNewCA() async throws {
        try await TestNode.with { node in
            let keepers = Keepers(node)
            let old = keepers.trusted
            let keys = node.node.certificates.heldKeys.now
            #expect(old.count == 1)
            try await Self.request(node)
            #expect(try await keepers.reach(.trusting))
            #expect(try await node.store.get(node.keys.rotationRequest) == nil)
            #expect(try await keepers.reach(.issuing))
            #expect(keepers.trusted.count == 2 && keepers.trusted.isSuperset(of: old))
            #expect(try await !keepers.reach(.retiring), "the new certificate needs a restart")

            try await node.restarted { node in
                let keepers = Keepers(node)
                #expect(try await keepers.reach(.done))
                _ = try await keepers.reconcile()
                #expect(keepers.trusted.count == 1 && keepers.trusted.isDisjoint(with: old))
                #expect(keepers.trusted == [node.node.authorities.shown])
                #expect(node.node.certificates.heldKeys.now.isDisjoint(with: keys))
                #expect(node.node.certificates.heldKeys.next.isEmpty)
                #expect(await node.node.role.runningTrust.count == 1)
            }
        }
    }

    @Test func rotationWaitsForEachPeer() async throws {
        try await TestNode.with { node in
            let keepers = Keepers(node)
            let peer = try await node.join("h2")
            // Keep h2 a client of the store.
            var record = try #require(try await node.read(node.keys.peer(peer), as: Peer.self))
            record.metadata["_voter"] = "never"
            try await node.write(node.keys.peer(peer), record)
            let old = Holding(trusted: keepers.trusted, shown: node.node.authorities.shown)
            node.others.answer(peer) { $0.inventory = .init(KeyInventory(node: old)) }
            try await Self.request(node)
            #expect(try await keepers.reach(.trusting))
            for _ in 0..<5 { _ = try await keepers.reconcile() }
            #expect(keepers.phase == .trusting)

            let both = Holding(trusted: keepers.trusted, shown: old.shown)
            node.others.answer(peer) { $0.inventory = .init(KeyInventory(node: both)) }
            #expect(try await keepers.reach(.issuing))
        }
    }

    /// A removed node may have kept a copy of the keys.
    @Test func removingAKeyHolderStartsARotationAfterADelay() async throws {
        try await TestNode.with { node in
            let keepers = Keepers(node)
            for _ in 0..<5 { _ = try await keepers.reconcile() }
            #expect(node.leadership.isSettled)
            let keys = node.node.certificates.heldKeys.now
            try await node.write(
                node.keys.removedHolder(PeerID(high: 9, low: 9)),
                StoredRemovedHolder(name: "h9", removed: 1, authorities: keys))
            try await node.synced()
            _ = try await keepers.reconcile()
            node.time.advance(by: .seconds(59))
            _ = try await keepers.reconcile()
            #expect(keepers.phase == nil)
            #expect(keepers.authorities.revocation.wait == .moment(.seconds(1)))
            node.time.advance(by: .seconds(1))
            _ = try await keepers.reconcile()
            #expect(keepers.phase == .trusting)
        }
    }

    @Test func onlyTheLeaderStartsARotation() async throws {
        try await TestNode.with { node in
            let keepers = Keepers(node)
            node.etcd.update { $0.leader = 2 }
            try await Self.request(node)
            for _ in 0..<5 { _ = try await keepers.reconcile() }
            #expect(keepers.phase == nil)
            #expect(try await node.store.get(node.keys.rotationRequest) != nil)
        }
    }
}
