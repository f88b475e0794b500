import FoundationEssentials
import GlusterModel
import StoreAPI
import StoreTesting
import Synchronization
import TestTiming
import Testing

@testable import StoreService

/// What probes reveal about other nodes and about the local node.
@Suite struct LivenessTests {
    @Test func downtimeIsMeasuredFromTheFirstFailedProbe() async throws {
        try await TestNode.with { node in
            let peer = try await node.join("h2")
            try await node.synced()
            await node.liveness.refresh()
            #expect(node.liveness.of(peer).isReachable)
            let received = node.time.now
            node.others.crash(peer)
            for _ in 0..<3 {
                node.time.advance(by: .seconds(10))
                await node.liveness.refresh()
            }
            let seen = node.liveness.of(peer)
            #expect(!seen.isReachable && seen.message == "connection refused")
            #expect(seen.unreachable(for: node.time.now) == .seconds(20))
            #expect(seen.lastSeen == received)
            node.others.answer(peer)
            await node.liveness.refresh()
            #expect(node.liveness.of(peer).unreachable(for: node.time.now) == .zero)
        }
    }

    @Test func addedNodeIsReachableBeforeTheNextRound() async throws {
        try await TestNode.with { node in
            let peer = try await node.join("h2")
            try await node.synced()
            #expect(!node.liveness.of(peer).isReachable)
            await node.liveness.probeAdded(peer)
            #expect(node.liveness.of(peer).isReachable)
        }
    }

    @Test func nodeIsUnreachableIfAnotherNodeHasItsAddress() async throws {
        try await TestNode.with { node in
            let peer = try await node.join("h2")
            try await node.synced()
            let other = PeerID(high: 3, low: 3)
            node.others.answer(peer) { $0.peerID = other.description }
            await node.liveness.refresh()
            #expect(!node.liveness.of(peer).isReachable)
            #expect(node.liveness.of(peer).message.contains("\(other)"))
        }
    }

    @Test func detectsClockSkew() async throws {
        try await TestNode.with { node in
            let peer = try await node.join("h2")
            try await node.synced()
            let clock = Int64((Date().timeIntervalSince1970 + 600) * 1e9)
            node.others.answer(peer) { $0.clockNs = clock }
            await node.liveness.refresh()
            #expect(node.liveness.of(peer).clockSkew > .seconds(500))
        }
    }

    @Test func removedNodeFoundsAClusterOfItsOwn() async throws {
        try await TestNode.with { node in
            let peer = try await node.join("h2")
            try await node.write(
                node.keys.members,
                StoredMembers(members: [.init(id: 1, peer: peer, isLearner: false)]))
            try await node.synced()
            let before = node.node.state.identity
            node.others.refuse(peer)
            await node.liveness.refresh()
            await node.node.restart.requested()
            let after = try NodeIdentity.prepare(directory: node.directory)
            #expect(after.peer == before.peer && after.cluster != before.cluster)
            #expect(after.left == before.cluster)
            #expect(await node.node.role.record?.member == nil)
        }
    }

    /// Any node can claim that this node was removed, but only a store member is authoritative.
    @Test func ignoresARemovalReportedByANonMember() async throws {
        try await TestNode.with { node in
            let peer = try await node.join("h2")
            try await node.write(
                node.keys.members,
                StoredMembers(members: [.init(id: 1, peer: node.own, isLearner: false)]))
            try await node.synced()
            node.others.refuse(peer)
            await node.liveness.refresh()
            let after = try NodeIdentity.prepare(directory: node.directory)
            #expect(after.cluster == node.node.state.identity.cluster)
            #expect(await node.node.role.record?.member != nil)
        }
    }

    @Test func followsAStoreRecoveredOnAnotherNode() async throws {
        try await TestNode.with { node in
            let peer = try await node.join("h2")
            try await node.synced()
            let cluster = node.node.state.identity.cluster
            node.others.answer(peer) { reply in
                reply.clusterID = cluster.description
                reply.epoch = 2
                reply.memberID = 5
            }
            await node.liveness.refresh()
            #expect(node.node.state.identity.epoch == Epoch(2))
            #expect(await node.node.role.record?.member == nil, "its data is of the past")
            #expect(node.node.peers.otherVoters == [peer])
            let saved = try NodeIdentity.prepare(directory: node.directory)
            #expect(saved.epoch == Epoch(2) && saved.cluster == cluster)
        }
    }

    @Test func nodeThatRespondsLateIsSlowNotOffline() async throws {
        try await TestNode.with { node in
            let peer = try await node.join("h2")
            try await node.synced()
            async let _ = node.liveness.probePatiently()
            func refresh(until isDone: (Seen) -> Bool) async throws {
                try await until {
                    await node.liveness.refresh()
                    return isDone(node.liveness.of(peer))
                }
            }
            node.others.delay(peer) { node.time.advance(by: .seconds(2)) }
            try await refresh(until: \.isSlow)
            await node.liveness.refresh()
            #expect(node.liveness.of(peer).isSlow)
            node.others.delay(peer, by: nil)
            try await refresh(until: \.isQuick)
        }
    }

    @Test func largeClusterUsesLeasesForLiveness() async throws {
        try await TestNode.with { node in
            var peers: [PeerID] = []
            for number in 2...12 { peers.append(try await node.join("h\(number)")) }
            try await node.write(
                node.keys.members,
                StoredMembers(members: [.init(id: 1, peer: peers[0], isLearner: false)]))
            try await node.write(node.keys.alive(peers[1]), 1)
            try await node.synced()
            await node.liveness.refresh()
            #expect(node.others.probes == 1)
            #expect(peers[..<3].map { node.liveness.of($0).isReachable } == [true, true, false])
            _ = try await node.store.txn(if: [], then: [.delete(key: node.keys.alive(peers[1]))])
            try await node.synced()
            #expect(node.liveness.of(peers[1]).message == "no recent heartbeat")
            #expect(node.liveness.found(peers[1]) == nil)

            // A voter that responds late keeps its connection for a while.
            node.others.delay(peers[0], by: {})
            for redials in [0, 1] {
                await node.liveness.refresh()
                #expect(node.others.redials.load(ordering: .relaxed) == redials)
                node.time.advance(by: Limits.patientProbe)
            }
        }
    }
}
