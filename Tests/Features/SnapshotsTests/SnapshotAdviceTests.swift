import Disks
import Feature
import FeatureAPI
import FeatureModel
import GD2Error
import NodeTesting
import Synchronization
import TestTiming
import Testing

@testable import FeatureControl
@testable import FeatureNode

struct SnapshotAdviceTests {
    private func withSnapshot(poolUse: Double? = nil) async throws -> SnapshotVolumes {
        let core = try SnapshotVolumes()
        core.state.withLock { ($0.poolUse, $0.members) = (poolUse, [1, 2]) }
        try await SnapshotCreation(SnapCreateReq(volume: "gv0", name: "s1"), core)
            .execute(for: RouteCall(caller: "test", parameters: [:]))
        return core
    }

    private func commands(_ core: SnapshotVolumes) async throws -> [String] {
        try await SnapshotHealth.examine(core).filter(\.isReported).map(\.command)
    }

    @Test func onlyASnapshotThatIsLostForGoodIsDeleted() async throws {
        let core = try await withSnapshot()
        core.state.withLock { $0.goneCopies = [0] }
        #expect(try await commands(core) == ["glustercli snapshot status s1"])
        core.state.withLock { $0.goneCopies = [0, 1] }
        #expect(try await commands(core) == ["glustercli snapshot delete s1"])
        core.state.withLock { $0.offline = [1] }
        #expect(try await commands(core) == ["glustercli snapshot status s1"])
    }

    @Test func aNodeThatIsDownAddsNoFinding() async throws {
        let core = try await withSnapshot(poolUse: 10)
        core.state.withLock { $0.isSecondNodeDown = true }
        #expect(try await commands(core).count == 2)
        core.state.withLock { $0.offline = [1] }
        #expect(try await commands(core).isEmpty)
        #expect(try await SnapshotHealth.examine(core).first?.gap == CheckGap())
    }

    @Test(arguments: [10.0, 90.0])
    func aFailedQueryHidesOnlyItsOwnCode(poolUse: Double) async throws {
        let core = try await withSnapshot(poolUse: poolUse)
        core.state.withLock { $0.isSecondNodeDown = true }
        let found = try await SnapshotHealth.examine(core)
        #expect(found.first?.gap == CheckGap(hiding: ["THIN_POOL_FILLS"]))
        #expect(found.last?.gap == CheckGap(hiding: ["SNAPSHOT_INCOMPLETE"]))
    }

    @Test func aPoolIsExtendedIfItsGroupHasSpace() async throws {
        let core = try await withSnapshot(poolUse: 90)
        #expect(try await commands(core) == ["glustercli snapshot list gv0"])
        core.state.withLock { $0.poolGrowth = PoolGrowth(dataMiB: 500, metadataMiB: 8) }
        #expect(
            try await commands(core) == ["lvextend --size +500m --poolmetadatasize +8m vg/pool"])
    }

    @Test func growthEndsTheWarningOrIsNotOffered() {
        func growth(_ data: Double, _ metadata: Double, freeMiB: UInt64) -> [UInt64]? {
            var pool = LogicalVolume(group: "vg", name: "pool", bytes: 1_000 << 20)
            (pool.dataPercent, pool.metadataPercent) = (data, metadata)
            (pool.metadataBytes, pool.groupFreeBytes) = (8 << 20, freeMiB << 20)
            return PoolGrowth(of: pool).map { [$0.dataMiB, $0.metadataMiB] }
        }
        #expect(growth(79, 79, freeMiB: 9_000) == nil)
        #expect(growth(90, 10, freeMiB: 9_000) == [500, 0])
        #expect(growth(90, 90, freeMiB: 216) == [200, 8])
        #expect(growth(90, 10, freeMiB: 100) == nil)
        #expect(growth(10, 90, freeMiB: 12) == nil)
    }

    /// A node on which `lvs` waits until the test closes the gate's stream.
    private final class SlowNode: QuietNode {
        let gate = AsyncStream.makeStream(of: Void.self)
        let runs = Mutex(0)

        func runOutside(_ program: String, _ arguments: [String], within deadline: Duration)
            async throws(GD2Error) -> ClientRun
        {
            runs.withLock { $0 += 1 }
            for await _ in gate.stream {}
            return ClientRun(status: 0, output: #"{"report":[]}"#)
        }
    }

    @Test func concurrentQueriesShareARunButLaterQueriesDoNot() async throws {
        let (reports, node) = (GroupReports(), SlowNode())
        try await withThrowingTaskGroup(of: Void.self) { group in
            for _ in 1...10 { group.addTask { _ = try await reports.volumes(of: "vg", on: node) } }
            try await until("all queries have begun") { reports.callCount == 10 }
            node.gate.continuation.finish()
            try await group.waitForAll()
        }
        let runs = node.runs.withLock { $0 }
        #expect(runs <= 2)
        _ = try await reports.volumes(of: "vg", on: node)
        #expect(node.runs.withLock { $0 } == runs + 1)
    }
}
