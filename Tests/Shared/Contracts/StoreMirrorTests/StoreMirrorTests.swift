import EventLoops
import FoundationEssentials
import GlusterModel
import Logging
import Seeded
import StoreAPI
import StoreMirror
import StoreTesting
import Synchronization
import TemporaryFolder
import TestTiming
import Testing

@Suite struct StoreMirrorTests {
    private let store: InMemoryStore
    private let keys: StoreKeys

    init() throws {
        var generator = SystemRandomNumberGenerator()
        let identity = StoreIdentity(
            cluster: ClusterID(using: &generator), peer: PeerID(using: &generator), epoch: Epoch(1))
        store = InMemoryStore(identity: identity)
        keys = identity.keys
    }

    @Test func aViewFollowsTheStoreAndOutlivesIt() async throws {
        try await TemporaryFolder.with { directory in
            let key = keys.prefix + "options/x"
            try await withMirror(directory) { mirror in
                let done = try await store.txn(if: [], then: [.put(key: key, value: [1])])
                let view = try await mirror.wait(for: done.revision, timeout: .untilTheTestEnds)
                #expect(view.values[key]?.value == [1])
                #expect(view.freshness == .current)
            }
            await store.setOutage("away")
            try await withMirror(directory) { mirror in
                #expect(mirror.view.values[key]?.value == [1])
                #expect(mirror.view.freshness == .stale(age: nil))
            }
        }
    }

    @Test(arguments: [false, true]) func aViewIsSavedOnlyOnceItsEpochIsApplied(isApplied: Bool)
        async throws
    {
        try await TemporaryFolder.with { directory in
            let applied = AppliedView()
            let mirror = StoreMirror(
                store: store, prefixes: { [$0.volumes] }, stateFile: directory + "/view",
                log: Logger(label: "test"), maySave: applied.hasEpoch)
            try await withThrowingDiscardingTaskGroup { group in
                group.addTask { try? await mirror.run() }
                let view = try await mirror.first(timeout: .untilTheTestEnds) { $0.identity != nil }
                if isApplied {
                    applied.record(view)
                    try await until { FileManager.default.fileExists(atPath: directory + "/view") }
                }
                group.cancelAll()
            }
            #expect(FileManager.default.fileExists(atPath: directory + "/view") == isApplied)
        }
    }

    /// A new view can wake waiters while they are being canceled. This must not deadlock.
    @Test func waitersCanBeCancelledWhileAViewArrives() async throws {
        try await TemporaryFolder.with { directory in
            let key = keys.prefix + "options/x"
            try await withMirror(directory) { mirror in
                try await withThrowingDiscardingTaskGroup { group in
                    for _ in 0..<4 {
                        group.addTask {
                            while !Task.isCancelled {
                                await withDiscardingTaskGroup { waiters in
                                    waiters.addTask { for await _ in mirror.changes() {} }
                                    waiters.addTask {
                                        let limit = Duration.milliseconds(1)
                                        _ = try? await mirror.first(timeout: limit) { _ in false }
                                    }
                                    await Task.yield()
                                    waiters.cancelAll()
                                }
                            }
                        }
                    }
                    for _ in 0..<rounds(300, long: 2_000) {
                        let done = try await store.txn(if: [], then: [.put(key: key, value: [1])])
                        _ = try await mirror.wait(for: done.revision, timeout: .untilTheTestEnds)
                    }
                    group.cancelAll()
                }
            }
        }
    }

    @Test(arguments: [-1, 0, 20])
    func aWaitTimesOutIfNoViewArrives(milliseconds: Int) async throws {
        try await TemporaryFolder.with { directory in
            // The mirror is not running, so no view can arrive.
            let mirror = mirror(directory, of: store)
            await #expect(throws: StoreError.timedOut) {
                try await mirror.first(timeout: .milliseconds(milliseconds)) { _ in false }
            }
        }
    }

    @Test func aCancelledWaitReturnsImmediately() async throws {
        try await TemporaryFolder.with { directory in
            let mirror = mirror(directory, of: store)
            for isBefore in [true, false] {
                // The task runs to its first suspension point before `cancel()` is called below.
                let wait = Task.immediate {
                    if isBefore { withUnsafeCurrentTask { $0?.cancel() } }
                    return try await mirror.first(timeout: .seconds(600)) { _ in false }
                }
                wait.cancel()
                await #expect(throws: CancellationError.self) { try await wait.value }
            }
        }
    }

    @Test func concurrentWaitersEachGetTheirRevision() async throws {
        try await TemporaryFolder.with { directory in
            try await withMirror(directory) { mirror in
                let key = keys.prefix + "options/x"
                let began = try await store.txn(if: [], then: [.put(key: key, value: [0])]).revision
                try await withThrowingDiscardingTaskGroup { group in
                    for count in 1...20 {
                        group.addTask {
                            let view = try await mirror.wait(
                                for: began + Int64(count), timeout: .untilTheTestEnds)
                            // A waiter that starts late gets a later view.
                            let value = try #require(view.values[key]?.value.first)
                            #expect(Int(value) >= count)
                        }
                    }
                    for count in 1...20 as ClosedRange<UInt8> {
                        let done = try await store.txn(
                            if: [], then: [.put(key: key, value: [count])])
                        let view = try await mirror.wait(
                            for: done.revision, timeout: .untilTheTestEnds)
                        #expect(view.values[key]?.value == [count])
                    }
                }
            }
        }
    }

    @Test func anUnrelatedRevisionDoesNotPublishANewView() async throws {
        try await TemporaryFolder.with { directory in
            let inside = keys.prefix + "options/x"
            try await withMirror(directory) { mirror in
                let first = try await store.txn(if: [], then: [.put(key: inside, value: [1])])
                let before = try await mirror.wait(for: first.revision, timeout: .untilTheTestEnds)
                let other = try await store.txn(if: [], then: [.put(key: "/elsewhere", value: [1])])
                // A wait for that revision still returns.
                let same = try await mirror.wait(for: other.revision, timeout: .untilTheTestEnds)
                #expect(same.number == before.number)
                let second = try await store.txn(if: [], then: [.put(key: inside, value: [2])])
                let after = try await mirror.wait(for: second.revision, timeout: .untilTheTestEnds)
                #expect(after.number == before.number + 1)
            }
        }
    }

    @Test func aViewFromBeforeAnOutageIsNotCurrentAfterIt() async throws {
        try await TemporaryFolder.with { directory in
            let key = keys.prefix + "options/x"
            try await withMirror(directory) { mirror in
                let first = try await store.txn(if: [], then: [.put(key: key, value: [1])])
                let before = try await mirror.wait(for: first.revision, timeout: .untilTheTestEnds)
                #expect(mirror.isCurrent(losses: before.losses))
                await store.setOutage("away")
                // An outage does not publish a view, so poll for it.
                try await until { mirror.view.freshness != .current }
                #expect(!mirror.isCurrent(losses: before.losses))
                await store.setOutage(nil)
                let after = try await mirror.first(timeout: .untilTheTestEnds) {
                    mirror.isCurrent(losses: $0.losses)
                }
                #expect(!mirror.isCurrent(losses: before.losses))
                #expect(after.losses == before.losses + 1)
            }
        }
    }

    @Test func relistsAfterACompaction() async throws {
        try await TemporaryFolder.with { directory in
            let (old, new) = (keys.prefix + "options/old", keys.prefix + "options/new")
            let first = try await store.txn(if: [], then: [.put(key: old, value: [1])])
            try await withMirror(directory) { mirror in
                _ = try await mirror.wait(for: first.revision, timeout: .untilTheTestEnds)
            }
            _ = try await store.txn(if: [], then: [.delete(key: old)])
            let last = try await store.txn(if: [], then: [.put(key: new, value: [2])])
            await store.compact(to: last.revision)
            try await withMirror(directory) { mirror in
                let view = try await mirror.wait(for: last.revision, timeout: .untilTheTestEnds)
                #expect(view.values.all.map(\.key).sorted() == [new])
            }
        }
    }

    @Test func relistsARebuiltStoreWithALowerRevision() async throws {
        try await TemporaryFolder.with { directory in
            let key = keys.prefix + "options/old"
            try await withMirror(directory) { mirror in
                var done = try await store.txn(if: [], then: [.put(key: key, value: [1])])
                for value in 2...5 as ClosedRange<UInt8> {
                    done = try await store.txn(if: [], then: [.put(key: key, value: [value])])
                }
                _ = try await mirror.wait(for: done.revision, timeout: .untilTheTestEnds)
            }
            let old = try await store.identity()
            let rebuilt = InMemoryStore(
                identity: StoreIdentity(
                    cluster: old.cluster, peer: old.peer, epoch: Epoch(old.epoch.number + 1)))
            let new = keys.prefix + "options/new"
            let done = try await rebuilt.txn(if: [], then: [.put(key: new, value: [9])])
            try await withMirror(directory, of: rebuilt) { mirror in
                let view = try await mirror.first(timeout: .untilTheTestEnds) {
                    $0.freshness == .current
                }
                #expect(view.revision == done.revision)
                #expect(view.values.all.map(\.key).sorted() == [new])
                #expect(view.identity?.epoch == Epoch(2))
            }
        }
    }

    @Test func relistsWhenTheEpochIncreasesDuringAWatch() async throws {
        try await TemporaryFolder.with { directory in
            let key = keys.prefix + "options/x"
            try await withMirror(directory) { mirror in
                let done = try await store.txn(if: [], then: [.put(key: key, value: [1])])
                _ = try await mirror.wait(for: done.revision, timeout: .untilTheTestEnds)
                await store.raiseEpoch()
                let view = try await mirror.first(timeout: .untilTheTestEnds) {
                    $0.identity?.epoch == Epoch(2) && $0.freshness == .current
                }
                #expect(view.values[key]?.value == [1])
            }
        }
    }

    @Test func relistsWhenTheEpochIncreasesJustBeforeAWatch() async throws {
        try await TemporaryFolder.with { directory in
            await store.raiseEpochAtNextList()
            try await withMirror(directory) { mirror in
                _ = try await mirror.first(timeout: .untilTheTestEnds) {
                    $0.identity?.epoch == Epoch(2) && $0.freshness == .current
                }
            }
        }
    }

    @Test func aViewFromBeforeARecoveryIsFlaggedUntilTheStoreIsReachable() async throws {
        try await TemporaryFolder.with { directory in
            let key = keys.prefix + "options/x"
            try await withMirror(directory) { mirror in
                let done = try await store.txn(if: [], then: [.put(key: key, value: [1])])
                _ = try await mirror.wait(for: done.revision, timeout: .untilTheTestEnds)
                await store.setOutage("no way to it", isIdentityKnown: true)
                await store.raiseEpoch()
                try await until { mirror.view.laterEpoch != nil }
                #expect(mirror.view.laterEpoch == Epoch(2))
                #expect(mirror.view.freshness != .current)
                #expect(mirror.view.values[key]?.value == [1])
                await store.setOutage(nil)
                let view = try await mirror.first(timeout: .untilTheTestEnds) {
                    $0.freshness == .current
                }
                #expect(view.laterEpoch == nil)
                #expect(view.identity?.epoch == Epoch(2))
            }
        }
    }

    @Test(arguments: ["", "x", "gd2-view-1 00\n{}", "gd2-view-1\n", "\u{0}\n\n"])
    func aCorruptViewIsDroppedAndLogged(contents: String) async throws {
        try TemporaryFolder.with { directory in
            try Data(contents.utf8).write(to: URL(filePath: directory + "/view"))
            try expectDroppedView(directory)
        }
    }

    @Test func aViewTruncatedOrCorruptedAnywhereIsDropped() async throws {
        try await TemporaryFolder.with { directory in
            let key = keys.prefix + "options/x"
            try await withMirror(directory) { mirror in
                let done = try await store.txn(if: [], then: [.put(key: key, value: [1])])
                _ = try await mirror.wait(for: done.revision, timeout: .untilTheTestEnds)
            }
            let path = URL(filePath: directory + "/view")
            let good = try Data(contentsOf: path)
            for place in stride(from: 0, to: good.count, by: 37) {
                var bent = good
                bent[place] ^= 1
                for damaged in [bent, good.prefix(place)] {
                    try damaged.write(to: path)
                    try expectDroppedView(directory)
                }
            }
            try good.write(to: path)
            #expect(mirror(directory, of: store).view.values[key]?.value == [1])
        }
    }

    @Test func aFuzzedViewIsDropped() async throws {
        try await TemporaryFolder.with { directory in
            try await withMirror(directory) { mirror in
                let done = try await store.txn(
                    if: [],
                    then: (0..<50).map {
                        .put(key: keys.prefix + "options/\($0)", value: [1, 2, 3])
                    })
                _ = try await mirror.wait(for: done.revision, timeout: .untilTheTestEnds)
            }
            let path = URL(filePath: directory + "/view")
            let good = Array(try Data(contentsOf: path))
            var random = SplitMix(seed: 21)
            for _ in 0..<200 {
                let bent = random.bend(good)
                guard bent != good else { continue }
                try Data(bent).write(to: path)
                try expectDroppedView(directory)
            }
        }
    }

    @Test func aViewPathThatIsNotARegularFileIsLogged() throws {
        try TemporaryFolder.with { directory in
            let path = directory + "/view"
            try FileManager.default.createDirectory(
                atPath: path, withIntermediateDirectories: true)
            try expectDroppedView(directory)
            try FileManager.default.removeItem(atPath: path)
            try FileManager.default.createSymbolicLink(
                atPath: path, withDestinationPath: "/dev/zero")
            try expectDroppedView(directory)
        }
    }

    @Test func aViewThatCouldNotBeWrittenIsWrittenLater() async throws {
        try await TemporaryFolder.with { parent in
            let directory = parent + "/later"
            let clock = ManualClock()
            try await withMirror(directory, clock: clock.service) { mirror in
                let done = try await store.txn(
                    if: [], then: [.put(key: keys.prefix + "options/x", value: [1])])
                _ = try await mirror.wait(for: done.revision, timeout: .untilTheTestEnds)
                try await until("the pause before the write") { !clock.pending.isEmpty }
                clock.advance(by: .seconds(60))
                try await until("the pause after its failure") { !clock.pending.isEmpty }
                try FileManager.default.createDirectory(
                    atPath: directory, withIntermediateDirectories: false)
                clock.advance(by: .seconds(60))
                try await until { FileManager.default.fileExists(atPath: directory + "/view") }
            }
        }
    }

    private func expectDroppedView(_ directory: String) throws {
        let lines = LogLines()
        let log = Logger(label: "test") { _ in lines }
        let mirror = StoreMirror(
            store: store, prefixes: { [$0.prefix] }, stateFile: directory + "/view", log: log)
        #expect(mirror.view.identity == nil)
        #expect(mirror.view.values.isEmpty)
        #expect(lines.all == ["warning failed to read the store cache"])
    }

    private func mirror(_ directory: String, of store: InMemoryStore, clock: ServiceClock = .system)
        -> StoreMirror
    {
        StoreMirror(
            store: store, prefixes: { [$0.prefix] }, stateFile: directory + "/view",
            log: Logger(label: "test"), clock: clock)
    }

    private func withMirror(
        _ directory: String, of other: InMemoryStore? = nil, clock: ServiceClock = .system,
        _ body: (StoreMirror) async throws -> Void
    ) async throws {
        let mirror = mirror(directory, of: other ?? store, clock: clock)
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addTask { try await mirror.run() }
            try await body(mirror)
            group.cancelAll()
            while let result = await group.nextResult() { _ = result }
        }
    }
}
