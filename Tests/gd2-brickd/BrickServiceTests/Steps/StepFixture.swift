import BrickAPI
import Feature
import GD2Error
import GlusterModel
import Logging
import NodeTesting
import StoreAPI
import StoreMirror
import StoreTesting
import Synchronization
import TemporaryFolder
import TestTiming
import Transaction

@testable import BrickService

/// A step that only records its calls.
final class NotedAction: StepAction {
    let name: StepName
    let marksBricks: Bool
    /// Entries such as "run gv0" and "undo gv0", in order of completion.
    let done = Mutex<[String]>([])
    /// Called before a run (true) or an undo (false) finishes. May throw.
    private let during: @Sendable (Step, Bool) async throws(GD2Error) -> Void

    init(
        _ name: String, marksBricks: Bool = false,
        during: @escaping @Sendable (Step, Bool) async throws(GD2Error) -> Void = { _, _ in }
    ) {
        self.name = StepName(rawValue: name)
        self.marksBricks = marksBricks
        self.during = during
    }

    func run(_ step: Step, on node: any NodeTools) async throws(GD2Error) {
        try await during(step, true)
        done.withLock { $0.append("run \(step.arguments.name)") }
    }

    func undo(_ step: Step, on node: any NodeTools) async throws(GD2Error) {
        try await during(step, false)
        done.withLock { $0.append("undo \(step.arguments.name)") }
    }
}

/// One node's step runner on an in-memory store, without brick directories.
struct StepFixture: Sendable {
    static let peer = PeerID(high: 2, low: 1)
    static let identity = StoreIdentity(
        cluster: ClusterID(high: 1, low: 1), peer: peer, epoch: Epoch(1))

    let store: InMemoryStore
    let mirror: StoreMirror
    let steps: StepRunner
    let log: Logger
    let clock: ManualClock
    var keys: StoreKeys { Self.identity.keys }

    struct Node: QuietNode {
        let peer = StepFixture.peer
    }

    static func with(
        _ actions: [NotedAction], _ body: @escaping @Sendable (StepFixture) async throws -> Void
    ) async throws {
        try await TemporaryFolder.with { directory in
            var log = Logger(label: "test")
            log.logLevel = .critical
            let store = InMemoryStore(identity: identity)
            let clock = ManualClock()
            let mirror = StoreMirror(
                store: store, prefixes: { [$0.prefix] }, stateFile: directory + "/view", log: log,
                clock: clock.timersOnly)
            let steps = StepRunner(
                store: store, mirror: mirror, actions: actions, node: Node(),
                fences: Fences(path: directory + "/fences"), log: log)
            let fixture = StepFixture(
                store: store, mirror: mirror, steps: steps, log: log, clock: clock)
            try await withThrowingTaskGroup(of: Void.self) { group in
                group.addTask { try await mirror.run() }
                try await body(fixture)
                group.cancelAll()
            }
        }
    }

    /// A journal with one step of `name` at `path`, on `peer`, written under a lock with `token`.
    func journal(
        _ name: String, volume: UInt64 = 1, at path: String = "/b/x", on peer: PeerID = peer,
        token: Int64 = 5, epoch: Epoch = Epoch(1)
    ) async throws -> TransactionRecord {
        let brick = Brick(
            id: BrickID(high: 3, low: volume), peer: peer, path: try BrickPath(validating: path),
            index: 0)
        let volumeName = try VolumeName(validating: "gv\(volume)")
        let step = Step(
            name: StepName(rawValue: name), peer: peer,
            arguments: BrickArguments(
                volume: VolumeID(high: 4, low: volume), name: volumeName, bricks: [brick],
                flags: BrickFlags()))
        let record = TransactionRecord(
            id: TransactionID(high: 5, low: volume), owner: IncarnationID(high: 6, low: 1),
            lock: "volume/\(volumeName)", fence: FencingToken(epoch: epoch, token: token),
            operation: .createVolume, steps: [step])
        try await put(record, at: keys.transaction(record.id))
        return record
    }

    /// A volume with one brick, on this node.
    func addVolume(_ number: UInt64, at path: String) async throws {
        let brick = Brick(
            id: BrickID(high: 3, low: number), peer: Self.peer,
            path: try BrickPath(validating: path), index: 0)
        let topology = Topology(layout: .distribute, bricks: [brick])
        let head = VolumeHead(
            id: VolumeID(high: 4, low: number), name: try VolumeName(validating: "gv\(number)"),
            state: .created, generation: 1, bricksCount: 1,
            digest: try TopologyDigest.hex(of: topology))
        try await put(StoredLayout(topology), at: keys.generationLayout(head.id, 1))
        try await put(StoredBricks([brick]), at: keys.generationBricks(head.id, 1, chunk: 0))
        try await put(head, at: keys.volumeHead(head.id))
    }

    func put(_ value: some Encodable, at key: String) async throws {
        let result = try await store.txn(
            if: [], then: [.put(key: key, value: try RecordCoding.encode(value))])
        _ = try await mirror.wait(for: result.revision, timeout: .untilTheTestEnds)
    }

    func run(_ record: TransactionRecord, isUndo: Bool = false) async throws {
        try await steps.run(
            StepCommand(transaction: record.id, step: 0, isUndo: isUndo, fence: record.fence))
    }
}
