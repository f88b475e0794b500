import Feature
import FoundationEssentials
import GD2Error
import GlusterModel
import RESTAPI
import Synchronization
import TemporaryFolder
import Testing

@testable import BrickService
@testable import RESTControl

@Suite struct SelfHealTests {
    /// Returns how often a heal is triggered, given the node's pending entries at each run.
    private func calls(_ entries: [Int], generations: [Int]? = nil) async throws -> Int {
        let left = Mutex(entries[...])
        let reconciler = HealReconciler { _, _ in left.withLock { $0.popFirst() ?? 0 } }
        var calls = 0
        for run in entries.indices {
            let node = try HealVolumes(generation: generations?[run] ?? 1)
            await reconciler.run(for: node.volume, on: node)
            calls += node.requested.withLock(\.count)
        }
        return calls
    }

    @Test(arguments: [
        (entries: [0, 0, 0], calls: 0), ([5], 1), ([5, 5, 5, 5], 3), ([9, 7, 4, 0], 1),
        ([9, 9, 9, 7, 7], 3),
    ])
    func aHealIsTriggeredWhenProgressStalls(entries: [Int], calls: Int) async throws {
        #expect(try await self.calls(entries) == calls)
    }

    @Test func aTopologyChangeTriggersAHealImmediately() async throws {
        #expect(try await calls([5, 5, 5], generations: [1, 1, 1]) == 2)
        #expect(try await calls([5, 5, 5], generations: [1, 1, 2]) == 3)
    }

    @Test func aHealRequestNamesOnlySetsWithALocalBrick() throws {
        let volume = try HealVolumes(.replicate(copies: 2, arbiter: false), bricks: 6).volume
        let input = HealHandlers.request(volume, .index, on: PeerID(high: 0, low: 1))
        #expect(
            input == [
                "xl-op": "1", "count": "2", "xl-0": "gv0-replicate-0", "gv0-replicate-0": "0",
                "xl-1": "gv0-replicate-1", "gv0-replicate-1": "1",
            ])
        let dispersed = try HealVolumes(.disperse(bricks: 3, redundancy: 1)).volume
        let full = HealHandlers.request(dispersed, .full, on: PeerID(high: 0, low: 2))
        #expect(
            full == [
                "xl-op": "2", "count": "1", "xl-0": "gv0-disperse-0", "gv0-disperse-0": "0",
            ])
    }

    @Test func countsEntriesInTheHealIndex() throws {
        try TemporaryFolder.with { directory in
            let brick = try BrickPath(validating: directory)
            let index = directory + "/.glusterfs/indices/xattrop"
            let ids = ["0a1b2c3d", "0a1b2c3e"].map { "\($0)-0000-4000-8000-000000000001" }
            try FileManager.default.createDirectory(
                atPath: index, withIntermediateDirectories: true)
            #expect(HealIndex(brick).count() == 0)
            for name in ids + ["xattrop-\(ids[0])"] {
                #expect(FileManager.default.createFile(atPath: "\(index)/\(name)", contents: nil))
            }
            #expect(HealIndex(brick).count() == 2)
            // Only one of the files still exists; it was just written.
            let files = directory + "/.glusterfs/0a/1b"
            try FileManager.default.createDirectory(
                atPath: files, withIntermediateDirectories: true)
            #expect(FileManager.default.createFile(atPath: "\(files)/\(ids[0])", contents: nil))
            #expect(HealIndex(brick).count(settledBefore: 0) == 0)
            #expect(HealIndex(brick).count(settledBefore: .max) == 1)
        }
    }

    /// The mount point of a disk that is not mounted is an empty directory.
    @Test func anUnreadableIndexIsNotEmpty() async throws {
        try await TemporaryFolder.with { directory in
            var volume = try HealVolumes().volume
            volume.topology.bricks[0].path = try BrickPath(validating: directory)
            let brick = volume.topology.bricks[0]
            #expect(HealIndex(brick.path).count() == nil)
            #expect(HealIndex(brick.path).ids(after: "", atMost: 1) == nil)
            #expect(await HealHandlers.pendingEntries(of: volume, brick.peer).isEmpty)
        }
    }

    @Test func anUnreachableNodeHasAnUnknownCount() async throws {
        let core = try HealVolumes(counts: [0: 2, 2: 0])
        let info = await HealRoutes.info(of: core.volume, core)
        #expect(info.map(\.pendingEntries) == [2, -1, 0])
        #expect(info.map(\.status) == ["Connected", "it does not answer", "Connected"])
    }

    @Test(
        arguments: [
            (0, [:], [0, 0, 0]), (5, [1: [0, 0, 0]], [0, 0, 0]), (5, [1: [2, 2, 0]], [2, 2, 0]),
            (5, [1: [], 2: [0, 1, 1]], [0, 1, 1]), (5, [1: [], 2: [], 3: []], [0, 0, 0]),
            (5, [1: []], [5, 5, 5]),
        ] as [(Int, [UInt64: [Int]], [Int])])
    func recentWritesCountUnlessGlfshealClearsThem(
        recent: Int, written: [UInt64: [Int]], pending: [Int]
    ) async throws {
        let core = try HealVolumes(.disperse(bricks: 3, redundancy: 1), counts: [0: 0, 1: 0, 2: 0])
        core.recent.withLock { $0 = recent }
        core.written.withLock { $0 = written }
        let (bricks, hasRecent) = await HealRoutes.confirmedInfo(of: core.volume, core)
        #expect(bricks.map(\.pendingEntries) == pending && bricks.map(\.totalEntries) == pending)
        #expect(hasRecent == (pending != [0, 0, 0]))
        #expect(bricks.map { $0.isUnchecked == true } == pending.map { $0 == 5 })
    }

    @Test(arguments: [([0, 0, 0], true), ([0, 1, 0], false)])
    func aPlannedStopWaitsForTheReportOfOneNode(counts: [Int], isAllowed: Bool) async throws {
        let core = try HealVolumes(.disperse(bricks: 3, redundancy: 1), counts: [0: 0, 1: 0, 2: 0])
        core.written.withLock { $0 = [1: [], 2: counts] }
        core.slowAnswers.withLock { $0 = 3 }
        let removal = BrickRemoval(.stop, of: [core.volume.topology.bricks[0]], from: core.volume)
        var refusal = ""
        do { try await WrittenFiles.check(removal, core) } catch { refusal = error.message }
        #expect(isAllowed ? refusal.isEmpty : refusal.contains("still need to heal"))
    }

    @Test func healNeedsCopiesAndARunningDaemon() async throws {
        let dispersed = try HealVolumes(.disperse(bricks: 3, redundancy: 1))
        let cases = try [
            (HealVolumes(.distribute), "index", "does not support healing"),
            (HealVolumes(.distribute), "enable", "does not support healing"),
            (HealVolumes(state: .stopped), "full", "is not started"),
            (HealVolumes(options: ["cluster.self-heal-daemon": "off"]), "index", "is off"),
            // No node of this fixture can start a heal.
            (HealVolumes(), "index", "cannot start healing volume gv0 on some nodes"),
            (dispersed, "granular-enable", "is not replicated"),
        ]
        for (core, type, cause) in cases {
            let call = RouteCall(caller: "test", parameters: [:], query: ["type": type])
            let error = await #expect(throws: GD2Error.self) {
                try await Healing.change(call, core)
            }
            #expect(error?.message.contains(cause) == true, "\(cause)")
        }
        let error = await #expect(throws: GD2Error.self) {
            _ = try await HealStatistics.route.answer(
                (), RouteCall(caller: "test", parameters: [:]), dispersed)
        }
        #expect(error?.message.contains("does not keep crawl statistics") == true)
    }
}
