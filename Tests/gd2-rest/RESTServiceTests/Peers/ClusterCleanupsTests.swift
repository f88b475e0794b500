import EventLoops
import GD2Error
import GlusterModel
import RESTAPI
import StoreAPI
import StoreMirror
import StoreTesting
import Synchronization
import TestTiming
import Testing
import Transaction

@testable import RESTControl

/// A node loses power during a transaction. The transaction does not wait for the node, which
/// cleans up later.
@Suite struct ClusterCleanupsTests {
    private static let dead = Coordinator.peer(2)

    private static func left(_ cluster: SharedCluster) async throws -> [PendingCleanup] {
        try await cluster.store.list(prefix: cluster.keys.pendingCleanups).values.map {
            try RecordCoding.decode(PendingCleanup.self, from: $0.value)
        }
    }

    private static func isSettled(_ cluster: SharedCluster) async throws -> Bool {
        let keys = cluster.keys
        let journals = try await cluster.store.list(prefix: keys.transactions).values
            .count { !$0.key.hasPrefix(keys.pendingCleanups) }
        let locks = try await cluster.count(keys.locks)
        let haveEnded = try await cluster.jobs().allSatisfy(\.state.hasEnded)
        return journals == 0 && locks == 0 && haveEnded
    }

    /// Waits for the node's mirror, which lags slightly behind the store.
    private static func catchUp(_ node: Coordinator, _ cluster: SharedCluster) async throws {
        _ = try await node.mirror.wait(for: cluster.store.revision, timeout: .untilTheTestEnds)
    }

    @Test func undoIsDeferredForANodeThatIsDown() async throws {
        try await SharedCluster.with { cluster, group in
            let node = try Coordinator(
                1, cluster.store, cluster.nodes, directory: cluster.directory)
            group.addTask { try await node.run() }
            #expect(try await eventually { node.mirror.view.freshness == .current })
            cluster.nodes.marks.withLock { _ = $0.away.insert(Self.dead) }
            let error = await #expect(throws: GD2Error.self) { try await node.create("gv0") }
            #expect(error?.code == .unavailable)
            #expect(try await eventually { try await Self.isSettled(cluster) })
            let left = try await Self.left(cluster)
            #expect(left.map(\.peer) == [Self.dead] && left.first?.isUndo == true)
            #expect(left.first?.sinceMs != nil)
            // The surviving node's steps are rolled back, and the name is free.
            #expect(cluster.nodes.prepared.isEmpty)
            cluster.nodes.marks.withLock { $0.away = [] }
            try await Self.catchUp(node, cluster)
            try await node.create("gv0")
        }
    }

    @Test(arguments: [true, false])
    func deleteFreesTheNameWhileANodeIsDown(isKnown: Bool) async throws {
        try await SharedCluster.with { cluster, group in
            // A clean-up retries for 10 s before it is handed over.
            let node = try Coordinator(
                1, cluster.store, cluster.nodes, directory: cluster.directory,
                runnerClock: .faster(by: 20))
            group.addTask { try await node.run() }
            #expect(try await eventually { node.mirror.view.freshness == .current })
            try await node.create("gv0")
            cluster.nodes.marks.withLock { marks in
                if isKnown { marks.away = [Self.dead] } else { marks.unreachable = [Self.dead] }
            }
            try await node.delete("gv0")
            #expect(try await eventually { try await Self.isSettled(cluster) })
            let left = try await Self.left(cluster)
            #expect(left.map(\.peer) == [Self.dead] && left.first?.isUndo == false)
            let job = try #require(try await cluster.jobs().first { $0.id == left.first?.job })
            #expect(job.state == .done)
            try await Self.catchUp(node, cluster)
            let seen = ClusterCleanups(node.mirror.view)
            #expect(seen.of(Self.dead).first?.bricks == ["/bricks/gv0"])
            let names = ClusterNames(view: node.mirror.view)
            let offline = seen.of(job.id, names) { _ in false }
            #expect(offline == ["node n2 will clean up /bricks/gv0 when it is back online"])
            let online = seen.of(job.id, names) { _ in true }
            #expect(online == ["node n2 has not finished cleaning up /bricks/gv0"])
            #expect(try await cluster.count(cluster.keys.volumeNames) == 0)
        }
    }

    @Test func dropsPendingCleanupsOfARemovedNode() async throws {
        try await SharedCluster.with { cluster, group in
            let node = try Coordinator(
                1, cluster.store, cluster.nodes, directory: cluster.directory)
            group.addTask { try await node.run() }
            #expect(try await eventually { node.mirror.view.freshness == .current })
            try await node.create("gv0")
            cluster.nodes.marks.withLock { _ = $0.away.insert(Self.dead) }
            try await node.delete("gv0")
            #expect(try await Self.left(cluster).count == 1)
            _ = try await cluster.store.txn(
                if: [], then: [.delete(key: cluster.keys.peer(Self.dead))])
            #expect(try await eventually { try await Self.left(cluster).isEmpty })
        }
    }
}
