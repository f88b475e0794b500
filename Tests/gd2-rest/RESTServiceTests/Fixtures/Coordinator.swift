import BrickAPI
import EventLoops
import Feature
import GD2Error
import GlusterModel
import Logging
import RESTAPI
import StoreAPI
import StoreMirror
import StoreSchema
import StoreTesting
import Synchronization
import TemporaryFolder
import TestTiming
import Testing
import Transaction
import XlatorTables

@testable import RESTControl

/// One node's connection to the store. When it is cut, the node appears dead to all other nodes.
final class CutStore: KeyValueStore {
    let store: InMemoryStore
    let peer: PeerID
    private let cut = Mutex(false)
    private let unanswered = Mutex<String?>(nil)
    /// The request of every successful write.
    let writes = Mutex<[(conditions: [Compare], operations: [StoreAPI.Operation])]>([])

    init(_ store: InMemoryStore, _ peer: PeerID) {
        self.store = store
        self.peer = peer
    }

    var isCut: Bool {
        get { cut.withLock { $0 } }
        set { cut.withLock { $0 = newValue } }
    }

    /// The next write to this key succeeds, but its response is lost.
    func loseAnswer(toWriting key: String) { unanswered.withLock { $0 = key } }

    func check() throws {
        if isCut { throw StoreError.unavailable("this node is dead") }
    }

    func identity() async throws -> StoreIdentity {
        try check()
        var identity = try await store.identity()
        identity.peer = peer
        return identity
    }

    func list(prefix: String) async throws -> RangeResult {
        try check()
        return try await store.list(prefix: prefix)
    }

    func get(_ key: String) async throws -> KeyValue? {
        try check()
        return try await store.get(key)
    }

    func txn(
        if conditions: [Compare], then operations: [StoreAPI.Operation]
    ) async throws -> TxnResult {
        try check()
        try Task.checkCancellation()
        let result = try await store.txn(if: conditions, then: operations)
        if result.succeeded { writes.withLock { $0.append((conditions, operations)) } }
        let isLost = unanswered.withLock { key in
            let isWritten = operations.contains {
                if case .put(let written, _, _) = $0 { written == key } else { false }
            }
            if isWritten { key = nil }
            return isWritten
        }
        if isLost { throw StoreError.timedOut }
        return result
    }

    func watch(
        prefixes: [String], after revision: Int64, in epoch: Epoch,
        _ body: @Sendable (Change) async throws -> Void
    ) async throws {
        try check()
        try await store.watch(prefixes: prefixes, after: revision, in: epoch) { change in
            try self.check()
            try await body(change)
        }
    }

    func grantLease(ttl: Duration) async throws -> Int64 {
        try check()
        return try await store.grantLease(ttl: ttl)
    }

    func keepAlive(lease: Int64) async throws { try await store.keepAlive(lease: lease) }
    func revokeLease(_ lease: Int64) async throws { try await store.revokeLease(lease) }
}

/// One node's gd2-rest without the HTTP layer, on a store shared with other nodes.
final class Coordinator: Sendable {
    let store: CutStore
    let mirror: StoreMirror
    let session: Session
    let runner: TransactionRunner
    let jobs: JobController
    let core: FeatureCore

    private struct Steps: StepTarget {
        let nodes: FakeNodes
        let store: CutStore

        func run(_ command: StepCommand, on peer: PeerID) async throws {
            try store.check()
            try await nodes.run(command, on: peer)
        }

        func isAway(_ peer: PeerID) async -> Bool { await nodes.isAway(peer) }
    }

    /// The node dies when a transaction reaches `point`.
    init(
        _ number: UInt64, _ shared: InMemoryStore, _ nodes: FakeNodes, directory: String,
        dyingAt point: String? = nil, runnerClock: ServiceClock = .system
    ) throws {
        var log = Logger(label: "test")
        log.logLevel = .critical
        let store = CutStore(shared, Self.peer(number))
        self.store = store
        // Never advanced: no timeout expires.
        let clock = ManualClock()
        mirror = StoreMirror(
            store: store, prefixes: { [$0.prefix] }, stateFile: "\(directory)/view-\(number)",
            log: log, clock: clock.timersOnly)
        session = Session(store: store, mirror: mirror, log: log, timeout: .untilTheTestEnds)
        let gates = FeatureGates(store: store, build: .current)
        let events = EventRecorder(mirror: mirror, gates: gates)
        runner = TransactionRunner(
            store: store, mirror: mirror, session: session,
            bricks: Steps(nodes: nodes, store: store), events: events, log: log, clock: runnerClock
        ) { if $0 == point { store.isCut = true } }
        jobs = JobController(
            store: store, mirror: mirror, session: session, events: events,
            convergence: .untilTheTestEnds,
            unreachable: { _ in [] }, log: log)
        let table = InstalledOptionTable(
            directory: directory, cache: TableCache(path: "\(directory)/tables-\(number)"), log: log
        )
        let identity = StoreIdentity(
            cluster: SharedCluster.id, peer: Self.peer(number), epoch: Epoch(1))
        let calls = FakeCluster(store: shared, identity: identity)
        let local = LocalStore(
            calls: calls, store: store, mirror: mirror,
            status: {
                try store.check()
                return try await calls.status()
            }, waits: LocalStore.Waits(read: .untilTheTestEnds, fresh: .untilTheTestEnds))
        let cluster = ClusterAccess(
            local: local, reader: ClusterReader(mirror), session: session, gates: gates)
        core = FeatureCore(
            [], VolumeTransactions(cluster: cluster, runner: runner, jobs: jobs), tables: table,
            nodes: NodeBricks(own: try BrickClient(path: directory + "/nobody"), local: local))
    }

    static func peer(_ number: UInt64) -> PeerID { PeerID(high: 2, low: number) }

    func run() async throws {
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addTask { try await self.mirror.run() }
            group.addTask { try await self.session.run() }
            group.addTask { try await self.runner.run() }
            group.addTask { try await self.jobs.run() }
            try await group.waitForAll()
        }
    }

    /// Creates a volume with one brick on node 1 and one on node 2.
    func create(_ name: String) async throws {
        let bricks = (1...2).map {
            BrickReq(peerid: Self.peer(UInt64($0)).description, path: "/bricks/\(name)")
        }
        let request = VolCreateReq(
            name: name, subvols: [SubvolReq(type: "distribute", bricks: bricks)])
        _ = try await core.creation.create(request, ChangeRequest(by: "test"))
    }

    func delete(_ name: String) async throws {
        try await core.deletion.delete(name, ChangeRequest(by: "test"))
    }
}

/// Three nodes with one store.
struct SharedCluster {
    static let id = ClusterID(high: 1, low: 1)
    let store: InMemoryStore
    let nodes: FakeNodes
    let directory: String
    let keys: StoreKeys
    let ends: Ends

    /// Counts how many times each job finished.
    final class Ends: Sendable {
        private let counts = Mutex<[String: Int]>([:])
        func of(_ key: String) -> Int { counts.withLock { $0[key] ?? 0 } }
        var most: Int { counts.withLock { $0.values.max() ?? 0 } }

        func see(_ change: Change) {
            for value in change.puts {
                let job = try? RecordCoding.decode(JobRecord.self, from: value.value)
                guard let job, job.state.hasEnded else { continue }
                counts.withLock { $0[value.key, default: 0] += 1 }
            }
        }
    }

    /// Runs `body` with a store at `schema`. In schema 1, locks are not acquired with the journal.
    static func with(
        schema: Int = SuiteBuild.current.newest,
        before: @escaping @Sendable (StepCommand) async throws -> Void = { _ in },
        _ body: (SharedCluster, inout ThrowingTaskGroup<Void, any Error>) async throws -> Void
    ) async throws {
        try await TemporaryFolder.with { directory in
            let store = InMemoryStore(
                identity: StoreIdentity(
                    cluster: id, peer: Coordinator.peer(1), epoch: Epoch(1)))
            let keys = StoreKeys(cluster: id)
            let version = try RecordCoding.encode(StoredSchemaVersion(schema))
            _ = try await store.txn(if: [], then: [.put(key: keys.schemaVersion, value: version)])
            for number in 1...3 as ClosedRange<UInt64> {
                let peer = Peer(
                    id: Coordinator.peer(number), name: "n\(number)", addresses: ["n\(number)"],
                    clientAddresses: ["n\(number):24007"])
                _ = try await store.txn(
                    if: [],
                    then: [.put(key: keys.peer(peer.id), value: try RecordCoding.encode(peer))])
            }
            let cluster = SharedCluster(
                store: store, nodes: FakeNodes(store, before: before), directory: directory,
                keys: keys,
                ends: Ends())
            try await withThrowingTaskGroup(of: Void.self) { group in
                group.addTask {
                    let epoch = try await store.identity().epoch
                    try await store.watch(prefixes: [keys.jobs], after: 0, in: epoch) {
                        cluster.ends.see($0)
                    }
                }
                try await body(cluster, &group)
                group.cancelAll()
                while let result = await group.nextResult() { _ = result }
            }
        }
    }

    func count(_ prefix: String) async throws -> Int {
        try await store.list(prefix: prefix).values.count
    }

    func jobs() async throws -> [JobRecord] {
        try await store.list(prefix: keys.jobs).values.map {
            try RecordCoding.decode(JobRecord.self, from: $0.value)
        }
    }
}
