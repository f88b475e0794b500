import GlusterModel
import HTTPTypes
import RESTAPI
import StoreAPI
import StoreMirror
import StoreTesting
import TestTiming
import Testing

@testable import RESTControl

/// If a node is removed while a volume is being created on it, one of the two changes is rejected.
@Suite struct PeerGuardTests {
    private static let peer = PeerID(high: 7, low: 7)

    private static func holds(_ conditions: [Compare], _ rest: RESTFixture) async throws -> Bool {
        try await rest.store.txn(if: conditions, then: []).succeeded
    }

    @Test func bricksAreNotCommittedOnANodeBeingRemoved() async throws {
        try await RESTFixture.with { rest in
            try await rest.addPeer("n2")
            let keys = try await rest.store.identity().keys
            let conditions = try PeerGuard.conditions(for: [Self.peer], rest.mirror.view)
            #expect(try await Self.holds(conditions, rest))
            // Editing the node does not invalidate the conditions.
            try await rest.addPeer("renamed")
            #expect(try await Self.holds(conditions, rest))
            let lock = keys.lock(PeerGuard.object)
            _ = try await rest.store.txn(if: [], then: [.put(key: lock, value: [])])
            #expect(try await !Self.holds(conditions, rest))
            _ = try await rest.store.txn(
                if: [], then: [.delete(key: lock), .delete(key: keys.peer(Self.peer))])
            #expect(try await !Self.holds(conditions, rest))
            try await rest.addPeer("again")
            #expect(try await !Self.holds(conditions, rest))
        }
    }

    @Test func removalHoldsAndReleasesTheLock() async throws {
        try await RESTFixture.with { rest in
            try await rest.addPeer("n2")
            #expect(try await rest.send(.delete, "/v1/peers/n2").status == 204)
            #expect(await rest.cluster.lockSeen)
            let key = try await rest.store.identity().keys.lock(PeerGuard.object)
            #expect(try await rest.store.get(key) == nil)
        }
    }

    /// A leaked lock would block all node removals and volume creations.
    @Test func lockIsReleasedIfTheAcquireResponseIsLost() async throws {
        try await SharedCluster.with { cluster, group in
            let node = try Coordinator(
                1, cluster.store, cluster.nodes, directory: cluster.directory)
            group.addTask { try await node.run() }
            _ = try await node.session.require()
            #expect(try await eventually { node.mirror.view.freshness == .current })
            node.store.loseAnswer(toWriting: cluster.keys.lock(PeerGuard.object))
            await #expect(throws: StoreError.timedOut) {
                try await PeerGuard.holding(node.runner, for: "remove-peer") {}
            }
            #expect(try await eventually { try await cluster.count(cluster.keys.locks) == 0 })
            try await PeerGuard.holding(node.runner, for: "remove-peer") {}
        }
    }

    @Test func lockIsReleasedIfTheRequestIsCancelled() async throws {
        try await SharedCluster.with { cluster, group in
            let node = try Coordinator(
                1, cluster.store, cluster.nodes, directory: cluster.directory)
            group.addTask { try await node.run() }
            _ = try await node.session.require()
            #expect(try await eventually { node.mirror.view.freshness == .current })
            try await Task.immediate {
                try await PeerGuard.holding(node.runner, for: "maintenance") {
                    withUnsafeCurrentTask { $0?.cancel() }
                }
            }.value
            #expect(try await eventually { try await cluster.count(cluster.keys.locks) == 0 })
        }
    }

    @Test func aRemovalWaitsForNoOther() async throws {
        try await RESTFixture.with { rest in
            try await rest.addPeer("n2")
            let identity = try await rest.store.identity()
            let other = Session.Current(id: IncarnationID(high: 9, low: 9), lease: 0)
            _ = try await ObjectLock.take(
                .init(object: PeerGuard.object, operation: "remove-peer", job: nil),
                session: other, identity: identity, store: rest.store)
            let answer = try await rest.send(.delete, "/v1/peers/n2")
            #expect(answer.status == 409)
            let message = try answer.error().errors.first?.message ?? ""
            #expect(
                message.contains("peers is locked by another change (remove-peer"), "\(message)")
            #expect(await rest.cluster.requests.isEmpty)
        }
    }
}
