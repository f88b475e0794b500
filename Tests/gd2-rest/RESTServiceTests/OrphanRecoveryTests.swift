import BrickAPI
import GD2Error
import GlusterModel
import StoreAPI
import StoreMirror
import StoreSchema
import StoreTesting
import Synchronization
import TestTiming
import Testing
import Transaction

@testable import RESTControl

/// A coordinator crashes at each point of a transaction, and two other coordinators find the
/// orphaned transaction at the same time.
@Suite struct OrphanRecoveryTests {
    enum Change: String, Sendable, CaseIterable {
        case create, delete
        /// A create that one node rejects.
        case fail
    }

    private static let places: [(Change, String)] =
        [
            "rest-journal", "rest-step", "rest-step-done", "rest-commit", "rest-prepared",
            "rest-committed", "rest-finish",
        ]
        .map { (.create, $0) }
        // The journal of a deletion is written by its commit.
        + [
            "rest-commit", "rest-prepared", "rest-committed", "rest-step", "rest-step-done",
            "rest-finish",
        ]
        .map { (.delete, $0) }
        + [
            "rest-journal", "rest-step", "rest-step-done", "rest-undo", "rest-undone",
            "rest-finish",
        ]
        .map { (.fail, $0) }

    @Test(arguments: places)
    func orphanedTransactionIsFinishedOnce(change: Change, point: String) async throws {
        try await Self.die(change, at: point, schema: SuiteBuild.current.newest)
    }

    /// While the cluster has older nodes, the lock is acquired in a separate write.
    @Test(arguments: [(Change.create, "rest-journal"), (.delete, "rest-commit")])
    func separatelyAcquiredLockIsReleased(change: Change, point: String) async throws {
        try await Self.die(change, at: point, schema: 1)
    }

    private static func die(_ change: Change, at point: String, schema: Int) async throws {
        try await SharedCluster.with(schema: schema) { cluster, group in
            let other = try Coordinator(
                2, cluster.store, cluster.nodes, directory: cluster.directory)
            let third = try Coordinator(
                3, cluster.store, cluster.nodes, directory: cluster.directory)
            for survivor in [other, third] { group.addTask { try await survivor.run() } }
            if change == .delete { try await other.create("gv0") }
            if change == .fail {
                cluster.nodes.marks.withLock { _ = $0.broken.insert(Coordinator.peer(2)) }
            }
            let first = try Coordinator(
                1, cluster.store, cluster.nodes, directory: cluster.directory, dyingAt: point)
            group.addTask { try await first.run() }
            let lease = try await Self.lease(of: first, cluster)
            cluster.nodes.marks.withLock { $0.tokens = [] }

            group.addTask {
                switch change {
                case .create, .fail: try? await first.create("gv0")
                case .delete: try? await first.delete("gv0")
                }
            }
            #expect(try await eventually { first.store.isCut }, "\(point) was not reached")
            // The coordinator's running steps have finished by the time its lease expires.
            await cluster.store.expireLease(lease)
            #expect(
                try await eventually {
                    let journals = try await cluster.count(cluster.keys.transactions)
                    let locks = try await cluster.count(cluster.keys.locks)
                    let haveEnded = try await cluster.jobs().allSatisfy(\.state.hasEnded)
                    return journals == 0 && locks == 0 && haveEnded
                }, "journal, lock or job is left")

            if schema >= FeatureGate.events.schema { try await Self.checkEvents(cluster) }

            // The coordinator reconnects and finds that its transaction is gone.
            first.store.isCut = false
            try await Self.checkWhole(cluster, change)
            #expect(cluster.ends.most <= 1)
            // One token for the crashed coordinator and one for its successor.
            #expect(cluster.nodes.marks.withLock { $0.tokens.count } <= 2)
        }
    }

    /// Blocks one step until all jobs have finished, to simulate a suspended coordinator.
    private final class Pause: Sendable {
        struct State {
            var isArmed = false
            var isReached = false
        }
        let state = Mutex(State())
        let ended = Mutex(false)

        func pass(_ command: StepCommand) async throws {
            let isMine = state.withLock { state in
                guard state.isArmed, !state.isReached else { return false }
                state.isReached = true
                return true
            }
            if isMine { try await until { ended.withLock { $0 } } }
        }
    }

    /// The resumed step or undo finds no journal, which does not reveal the transaction's outcome.
    @Test(arguments: Change.allCases)
    func resumedCoordinatorReportsTheActualOutcome(change: Change) async throws {
        let pause = Pause()
        try await SharedCluster.with(before: pause.pass) { cluster, group in
            let first = try Coordinator(
                1, cluster.store, cluster.nodes, directory: cluster.directory)
            let other = try Coordinator(
                2, cluster.store, cluster.nodes, directory: cluster.directory)
            for node in [first, other] { group.addTask { try await node.run() } }
            let lease = try await Self.lease(of: first, cluster)
            if change == .delete { try await first.create("gv0") }
            if change == .fail {
                cluster.nodes.marks.withLock { _ = $0.broken.insert(Coordinator.peer(1)) }
            }
            pause.state.withLock { $0.isArmed = true }
            group.addTask {
                guard try await eventually({ pause.state.withLock { $0.isReached } }) else {
                    return
                }
                await cluster.store.expireLease(lease)
                _ = try await eventually {
                    let journals = try await cluster.count(cluster.keys.transactions)
                    let jobs = try await cluster.jobs()
                    return journals == 0 && jobs.allSatisfy(\.state.hasEnded)
                }
                pause.ended.withLock { $0 = true }
            }
            if change == .delete {
                try await first.delete("gv0")
                #expect(try await cluster.count(cluster.keys.volumeNames) == 0)
            } else {
                let error = await #expect(throws: GD2Error.self) { try await first.create("gv0") }
                #expect(error?.code == .unavailable)
                #expect(
                    error?.message.contains("was rolled back") == true, "\(error?.message ?? "")")
            }
        }
    }

    private static func lease(of node: Coordinator, _ cluster: SharedCluster) async throws -> Int64
    {
        let id = try await node.session.require().id
        let value = try #require(try await cluster.store.get(cluster.keys.session(id)))
        #expect(try await eventually { node.mirror.view.freshness == .current })
        return value.lease
    }

    /// Each job has exactly one event, regardless of which node finished the job.
    private static func checkEvents(_ cluster: SharedCluster) async throws {
        let stored = try await cluster.store.list(prefix: cluster.keys.events).values.flatMap {
            try RecordCoding.decode(StoredEvents.self, from: $0.value).events
        }
        let expected = try await cluster.jobs().map { job in
            guard job.state == .done else { return "job.failed" }
            return job.operation == "create-volume" ? "volume.created" : "volume.deleted"
        }
        #expect(stored.map(\.name).sorted() == expected.sorted())
    }

    /// Checks that the volume either exists with all its bricks or has left nothing behind.
    private static func checkWhole(_ cluster: SharedCluster, _ change: Change) async throws {
        let names = try await cluster.count(cluster.keys.volumeNames)
        let volumes = try await cluster.count(cluster.keys.volumes)
        #expect(cluster.nodes.prepared.count == 2 * names)
        #expect((volumes == 0) == (names == 0))
        if change == .fail { #expect(names == 0) }
        for job in try await cluster.jobs() where job.operation == "create-volume" {
            if change != .delete { #expect((job.state == .done) == (names == 1)) }
        }
        for job in try await cluster.jobs() where job.operation == "delete-volume" {
            #expect((job.state == .done) == (names == 0))
        }
    }

    /// The coordinator that should have rolled the job back crashes first.
    @Test func successorCompletesAJobsCancellation() async throws {
        try await SharedCluster.with { cluster, group in
            let first = try Coordinator(
                1, cluster.store, cluster.nodes, directory: cluster.directory, dyingAt: "rest-step")
            let other = try Coordinator(
                2, cluster.store, cluster.nodes, directory: cluster.directory)
            for node in [first, other] { group.addTask { try await node.run() } }
            let lease = try await Self.lease(of: first, cluster)
            group.addTask { try? await first.create("gv0") }
            #expect(try await eventually { first.store.isCut })
            let job = try #require(try await cluster.jobs().first)
            let cancel = CancelRecord(by: "somebody")
            _ = try await cluster.store.txn(
                if: [],
                then: [
                    .put(
                        key: cluster.keys.jobCancel(job.id), value: try RecordCoding.encode(cancel))
                ])
            await cluster.store.expireLease(lease)
            #expect(
                try await eventually {
                    try await cluster.count(cluster.keys.jobCancel(job.id)) == 0
                })
            let ended = try #require(try await cluster.jobs().first)
            #expect(ended.state == .cancelled && ended.peer == Coordinator.peer(2))
            #expect(cluster.nodes.prepared.isEmpty)
        }
    }

    /// Simulates abandoned attempts whose writes reach the store after the transactions finish.
    @Test func lateWritesHaveNoEffect() async throws {
        try await SharedCluster.with { cluster, group in
            let node = try Coordinator(
                1, cluster.store, cluster.nodes, directory: cluster.directory)
            group.addTask { try await node.run() }
            _ = try await Self.lease(of: node, cluster)
            let first = node.store.writes.withLock(\.count)
            try await node.create("gv0")
            try await node.create("gv1")
            try await node.delete("gv1")
            let writes = node.store.writes.withLock { $0.dropFirst(first) }
            #expect(writes.count == 6)
            for write in writes {
                let result = try await cluster.store.txn(
                    if: write.conditions, then: write.operations)
                #expect(!result.succeeded)
            }
            #expect(try await cluster.count(cluster.keys.volumeNames) == 1)
            #expect(cluster.nodes.prepared.count == 2)
        }
    }

    @Test func jobCannotTakeAnotherJobsLockInTheSameSession() async throws {
        try await SharedCluster.with { cluster, group in
            let node = try Coordinator(
                1, cluster.store, cluster.nodes, directory: cluster.directory)
            group.addTask { try await node.run() }
            let session = try await node.session.require()
            let identity = try await node.store.identity()
            let held = ObjectLock.Spec(
                object: "volume/gv0", operation: "create-volume", job: JobID(high: 1, low: 1))
            let lock = try await ObjectLock.take(
                held, session: session, identity: identity, store: node.store)
            #expect(lock?.wasHeld == false)
            let again = try await ObjectLock.take(
                held, session: session, identity: identity, store: node.store)
            #expect(again?.wasHeld == true && again?.fence == lock?.fence)
            var other = held
            other.job = JobID(high: 1, low: 2)
            await #expect(throws: GD2Error.self) {
                try await ObjectLock.take(
                    other, session: session, identity: identity, store: node.store)
            }
        }
    }

    /// The lock request is in flight while another change holds the lock, and arrives after that
    /// change releases it.
    @Test func lockAcquiredLateIsReleased() async throws {
        try await SharedCluster.with { cluster, group in
            let node = try Coordinator(
                1, cluster.store, cluster.nodes, directory: cluster.directory)
            group.addTask { try await node.run() }
            let session = try await node.session.require()
            let identity = try await node.store.identity()
            let (late, other) = (TransactionID(high: 1, low: 1), JobID(high: 1, low: 2))
            var spec = ObjectLock.Spec(
                object: "volume/gv0", operation: "create-volume", job: other)
            let held = try #require(
                try await ObjectLock.take(
                    spec, session: session, identity: identity, store: node.store))
            node.runner.abandon(
                AbandonedLock(lock: nil, object: spec.object, transaction: late, release: []))
            let isLookedFor = try await eventually {
                node.runner.abandoned.withLock { $0.contains { $0.checks > 0 } }
            }
            #expect(isLookedFor)
            _ = try await node.store.txn(if: [held.condition], then: [.delete(key: held.key)])
            spec.job = JobID(high: late.high, low: late.low)
            _ = try await ObjectLock.take(
                spec, session: session, identity: identity, store: node.store)
            #expect(try await eventually { try await cluster.count(cluster.keys.locks) == 0 })
        }
    }

    @Test func storeOutageDuringAJobNamesTheJob() async throws {
        try await SharedCluster.with { cluster, group in
            let node = try Coordinator(
                1, cluster.store, cluster.nodes, directory: cluster.directory,
                dyingAt: "rest-commit")
            group.addTask { try await node.run() }
            _ = try await Self.lease(of: node, cluster)
            let error = await #expect(throws: GD2Error.self) { try await node.create("gv0") }
            let job = try #require(try await cluster.jobs().first)
            #expect(error?.code == .unavailable && error?.fields["job"] == job.id.description)
        }
    }

    @Test func orphanedTransactionBlocksOtherChangesToItsObject() async throws {
        try await SharedCluster.with { cluster, group in
            let first = try Coordinator(
                1, cluster.store, cluster.nodes, directory: cluster.directory, dyingAt: "rest-step")
            group.addTask { try await first.run() }
            let lease = try await Self.lease(of: first, cluster)
            group.addTask { try? await first.create("gv0") }
            #expect(try await eventually { first.store.isCut })
            let key = cluster.keys
            let journal = try #require(
                try await cluster.store.list(prefix: key.transactions).values.first)
            await cluster.store.expireLease(lease)
            // Simulate a successor whose session owns the journal but does not hold the lock yet.
            var record = try RecordCoding.decode(TransactionRecord.self, from: journal.value)
            let taker = IncarnationID(high: 8, low: 8)
            record.owner = taker
            _ = try await cluster.store.txn(
                if: [],
                then: [
                    .put(key: key.session(taker), value: [1]),
                    .put(key: journal.key, value: try RecordCoding.encode(record)),
                ])
            let other = try Coordinator(
                2, cluster.store, cluster.nodes, directory: cluster.directory)
            group.addTask { try await other.run() }
            #expect(try await eventually { other.mirror.view.freshness == .current })
            let error = await #expect(throws: GD2Error.self) { try await other.create("gv0") }
            #expect(error?.code == .conflict)
            #expect(error?.fields["job"] == record.job.description)
            #expect(try await cluster.count(key.locks) == 0)
        }
    }
}
