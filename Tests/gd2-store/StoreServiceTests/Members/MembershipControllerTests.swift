import EtcdAPI
import GRPCCore
import GlusterModel
import StoreAPI
import StoreSchema
import StoreTesting
import Synchronization
import Testing

@testable import StoreService

/// The store's membership tracks the nodes as they join, fail and leave.
@Suite struct MembershipControllerTests {
    /// Runs `body` with this node and three others: two voters and a client.
    private static func withFour(
        _ body:
            @escaping @Sendable (TestNode, _ voters: [PeerID], _ client: PeerID) async throws ->
            Void
    ) async throws {
        try await TestNode.with { node in
            var others: [PeerID] = []
            for name in ["h2", "h3", "h4"] { others.append(try await node.join(name)) }
            try await node.settle()
            let voters = others.filter(node.etcd.voters.contains)
            try #require(voters.count == 2)
            let client = try #require(others.first { !voters.contains($0) })
            try await body(node, voters, client)
        }
    }

    private static func reconcile(_ node: TestNode) async throws {
        try await node.synced()
        await node.liveness.refresh()
        await node.membership.reconcile()
        try await node.synced()
    }

    @Test func threeOfFourNodesVote() async throws {
        try await Self.withFour { node, voters, _ in
            #expect(node.etcd.voters == Set(voters + [node.own]))
            #expect(node.leadership.plan == "no membership changes needed")
            let stored = try await node.read(node.keys.members, as: StoredMembers.self)
            #expect(Set(stored?.members.map(\.peer) ?? []) == node.etcd.voters)
        }
    }

    @Test func learnerStaysALearnerWhenItsAddressChanges() async throws {
        try await TestNode.with { node in
            let other = try await node.join("h2")
            try await node.settle()
            #expect(node.etcd.voters == [node.own])
            let old = try node.etcd.members()
            #expect(old.count(where: \.isLearner) == 1)
            var peer = try #require(node.node.peers.peer(other))
            peer.addresses = ["10.7.7.7"]
            try await node.write(node.keys.peer(other), peer)
            try await node.settle()
            let members = try node.etcd.members()
            #expect(members.first(where: \.isLearner)?.peerUrls == ["https://10.7.7.7:2380"])
            #expect(members.count == 2 && node.etcd.voters == [node.own])
        }
    }

    @Test func deadVoterIsReplacedAfterTheTimeout() async throws {
        try await Self.withFour { node, voters, client in
            node.others.crash(voters[0])
            try await node.settle()
            node.time.advance(by: .seconds(590))
            try await node.settle()
            #expect(node.etcd.voters.contains(voters[0]), "it was replaced too early")
            #expect(node.leadership.plan.contains("will be replaced as an etcd voter once"))
            node.time.advance(by: .seconds(11))
            try await node.settle()
            #expect(node.etcd.voters == [node.own, voters[1], client])
        }
    }

    @Test(arguments: [false, true])
    func maintenanceKeepsADeadVoterUnlessItIsAReplacement(isReplacement: Bool) async throws {
        try await Self.withFour { node, voters, client in
            var peer = try #require(node.node.peers.peer(voters[0]))
            peer.isInMaintenance = true
            peer.replacedName = isReplacement ? peer.name : nil
            try await node.write(node.keys.peer(peer.id), peer)
            node.others.crash(peer.id)
            try await node.settle()
            node.time.advance(by: .seconds(601))
            try await node.settle()
            #expect(node.etcd.voters == [node.own, voters[1], isReplacement ? client : peer.id])
        }
    }

    @Test func voterThatReturnsInTimeIsKept() async throws {
        try await Self.withFour { node, voters, _ in
            let member = node.liveness.of(voters[0]).member
            node.others.crash(voters[0])
            try await node.settle()
            node.time.advance(by: .seconds(590))
            node.others.answer(voters[0]) { reply in
                reply.memberID = member
                reply.memberRuns = true
            }
            try await node.settle()
            // The earlier downtime no longer counts.
            node.others.crash(voters[0])
            try await node.settle()
            node.time.advance(by: .seconds(590))
            try await node.settle()
            #expect(node.etcd.voters == Set(voters + [node.own]))
        }
    }

    @Test func nothingIsChangedWithoutQuorum() async throws {
        try await Self.withFour { node, voters, _ in
            for voter in voters { node.others.crash(voter) }
            try await node.settle()
            node.time.advance(by: .seconds(100_000))
            let before = node.etcd.state.withLock { $0.applied }
            try await node.settle()
            #expect(node.etcd.state.withLock { $0.applied } == before)
            #expect(node.leadership.plan.contains("the store has no quorum"))
        }
    }

    @Test func leavingNodeLosesItsMemberThenItsRecords() async throws {
        try await Self.withFour { node, voters, client in
            try await node.write(node.keys.leavingPeer(voters[0]), StoredLeaving(force: false))
            for _ in 0..<10 { try await Self.reconcile(node) }
            #expect(node.etcd.voters == [node.own, voters[1], client])
            #expect(node.others.calls.contains(.leave(voters[0])))
            #expect(try await node.store.get(node.keys.peer(voters[0])) == nil)
            #expect(try await node.store.get(node.keys.leavingPeer(voters[0])) == nil)
            #expect(node.node.peers.isRemoved(voters[0]))
            let holder = try await node.read(
                node.keys.removedHolder(voters[0]), as: StoredRemovedHolder.self)
            #expect(holder?.name.hasPrefix("h") == true, "it had the keys of the authorities")
        }
    }

    @Test func leavingNodeLosesOnlyItsOwnDevices() async throws {
        try await Self.withFour { node, _, client in
            let tables = ["devices", "device-orders"].map { node.keys.featureSettings($0) }
            for table in tables {
                for peer in [client, node.own] {
                    try await node.write("\(table)\(peer)/dev/sdb", ["path": "/dev/sdb"])
                }
            }
            try await node.write(node.keys.leavingPeer(client), StoredLeaving(force: false))
            for _ in 0..<10 { try await Self.reconcile(node) }
            for table in tables {
                #expect(try await node.store.get("\(table)\(client)/dev/sdb") == nil)
                #expect(try await node.store.get("\(table)\(node.own)/dev/sdb") != nil)
            }
        }
    }

    @Test func failedChangeIsReportedAndRetried() async throws {
        try await TestNode.with { node in
            try await node.settle()
            let other = try await node.join("h2")
            let failure = RPCError(code: .internalError, message: "disk full")
            node.etcd.update { $0.failure = failure }
            for _ in 0..<5 { try await Self.reconcile(node) }
            #expect(node.leadership.plan == "disk full")
            #expect(!node.leadership.isSettled)
            node.etcd.update { $0.failure = nil }
            try await node.settle()
            #expect(node.others.calls.contains(.run(2, on: other)))
        }
    }

    @Test func leaderThatCannotReadTheSchemaTransfersLeadership() async throws {
        try await Self.withFour { node, voters, _ in
            let next = SuiteBuild.current.newest + 1
            node.others.answer(voters[1]) { $0.schema = UInt32(next) }
            node.node.schema.take(present: next)
            let heir = node.liveness.of(voters[1]).member
            try await Self.reconcile(node)
            #expect(node.etcd.state.withLock { $0.leader } == heir)
            try await Self.reconcile(node)
            #expect(!node.leadership.leads)
        }
    }

    @Test func keepsAVoterWithAnUnreadableRecord() async throws {
        try await Self.withFour { node, voters, _ in
            try await node.write(node.keys.peer(voters[0]), ["damaged": true])
            for _ in 0..<5 { try await Self.reconcile(node) }
            #expect(node.etcd.voters == Set(voters + [node.own]))
            #expect(node.leadership.plan.contains("cannot read the stored configuration"))
        }
    }
}
