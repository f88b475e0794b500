import Feature
import FeatureModel
import GD2Error
import GlusterModel
import NodeTesting
import Placement
import RESTAPI
import StoreSchema
import Synchronization
import Testing
import Transaction

@testable import RESTControl
@testable import VolumeData

/// A replica 3 volume. Bricks are identified by their indices.
private final class CountedSet: QuietCore {
    struct State {
        var settings: [String: [String: String]] = [:]
        var disks: [Int?] = [nil, nil, nil]
        var reports = [CopyReport](repeating: CopyReport(isOnline: true), count: 3)
        var isWritable = true
        var hasSpace = true
        var isRestored = false
        var actions: [String] = []
    }

    let stored: Volume
    let state = Mutex(State())
    var actions: [String] { state.withLock { $0.actions } }

    init() throws { stored = try HealVolumes().volume }

    func advance(atMs: Int64 = 0) async throws {
        let watcher = CounterWatcher(unixMs: { atMs })
        for brick in stored.topology.bricks { try await watcher.advance(on: brick.peer, self) }
    }

    /// Runs the check on the first brick's node.
    func examine() async throws -> RevertedBrick? {
        try await CounterWatcher(unixMs: { 0 }).check(on: stored.topology.bricks[0].peer, self)
        return try await RevertedBrick.table.all(self).values.first
    }

    func volume(_ name: String) async throws(GD2Error) -> Volume { stored }
    func volumes() async throws(GD2Error) -> [Volume] { [stored] }
    func allPeers() async throws(GD2Error) -> Set<PeerID> { [] }
    func peerName(_ peer: PeerID) -> String { "h\(peer.low)" }
    func place(of brick: Brick) -> String { name(of: brick) }
    func storedRecords(_ feature: String, of volume: Volume) async throws(GD2Error) -> [String:
        [UInt8]]
    { [:] }
    func storeRecords(_ changes: [String: [UInt8]?], _ feature: String, of volume: Volume)
        async throws(GD2Error)
    {}
    func settings(_ feature: String) async throws(GD2Error) -> [String: String] {
        state.withLock { $0.settings[feature] ?? [:] }
    }
    func restoredSettings(_ feature: String) async throws(GD2Error) -> Set<String> {
        state.withLock { $0.isRestored } ? [BrickCounter.key] : []
    }
    func setSettings(_ changes: [String: String?], _ feature: String) async throws(GD2Error) {
        for (key, value) in changes {
            state.withLock { $0.settings[feature, default: [:]][key] = value }
        }
    }
    func resetBrick(_ request: ResetBrickReq, of volume: Volume, for call: RouteCall)
        async throws(GD2Error)
    {
        state.withLock { $0.actions.append("reset") }
    }

    func send<Kind, Argument, Answer>(
        _ call: NodeCall<Kind, Argument, Answer>, _ argument: Argument, to peers: Set<PeerID>
    ) async -> [PeerID: Result<Answer, GD2Error>] {
        var answers: [PeerID: Result<Answer, GD2Error>] = [:]
        for brick in stored.topology.bricks where peers.contains(brick.peer) {
            if let value = answer(call.name, argument, brick) as? Answer {
                answers[brick.peer] = .success(value)
            }
        }
        return answers
    }

    private func answer(_ name: String, _ argument: Any, _ brick: Brick) -> Any {
        let now = state.withLock { $0 }
        if name == CopyCalls.reports.name { return [brick.index: now.reports[brick.index]] }
        if name == CounterCalls.read.name {
            return [brick.id: BrickCounter(value: now.disks[brick.index])]
        }
        if let next = (argument as? [CounterCalls.Change])?.first?.next {
            guard now.isWritable else { return [BrickID: Int]() }
            state.withLock { $0.disks[brick.index] = next }
            return [brick.id: next]
        }
        state.withLock { $0.actions.append("set aside") }
        return now.hasSpace
    }
}

@Suite struct CounterWatcherTests {
    /// Each brick's published counter is 2.
    private func site(_ disks: [Int?]) async throws -> CountedSet {
        let core = try CountedSet()
        for _ in 0..<2 { try await core.advance() }
        core.state.withLock { $0.disks = disks }
        return core
    }

    @Test func aRevertedBrickIsRebuiltOnceItHasRoom() async throws {
        let core = try await site([1, 2, 2])
        try await core.advance()
        core.state.withLock { $0.hasSpace = false }
        #expect(try await core.examine()?.state == .full)
        core.state.withLock { $0.hasSpace = true }
        #expect(try await core.examine()?.state == .rebuilt)
        #expect(core.actions == ["set aside", "set aside", "reset"])
    }

    @Test func missingUnpublishedAndUnwritableCountersProveNothing() async throws {
        let values: [Int?] = [nil, 2, 3]
        for value in values {
            let core = try await site([value, 2, 2])
            core.state.withLock { $0.isWritable = false }
            try await core.advance()
            #expect(try await core.examine() == nil)
        }
    }

    @Test func aRestoredStoreProvesNothing() async throws {
        let core = try await site([1, 2, 2])
        core.state.withLock { $0.isRestored = true }
        #expect(try await core.examine() == nil)
    }

    @Test func everyOtherBrickMustBeCurrent() async throws {
        let (accusing, offline) = (try await site([1, 2, 2]), try await site([1, 2, 2]))
        accusing.state.withLock { $0.reports[0].accused = [1: 1, 2: 1] }
        offline.state.withLock { $0.reports[1].isOnline = false }
        let (unknown, both) = (try await site([1, nil, 2]), try await site([1, 1, 2]))
        for core in [accusing, offline, unknown, both] {
            #expect(try await core.examine()?.isOutdated == true)
            #expect(core.actions.isEmpty)
        }
    }

    @Test func aRevertedSetIsKeptAndItsWarningExpires() async throws {
        let core = try await site([1, 1, 1])
        for _ in 0..<2 {
            #expect(try await core.examine()?.state == .kept(sinceMs: 0))
            try await core.advance()
        }
        try await core.advance(atMs: SurveyLimits.reversionWarningMs + 1)
        #expect(try await core.examine() == nil)
        #expect(core.actions.isEmpty)
    }

    @Test func aRevertedBrickIsNotAGoodCopy() async throws {
        let core = try await site([1, nil, 2])
        _ = try await core.examine()
        let leaving = Array(core.stored.topology.bricks.dropFirst())
        let removal = BrickRemoval(
            .fewerCopies, of: leaving, from: core.stored, accepting: .nothing)
        let error = await #expect(throws: GD2Error.self) {
            _ = try await CopyAdmission().review(.brickRemoval(removal), core)
        }
        #expect(error?.message.contains("reverted to an old image") == true)
    }
}
