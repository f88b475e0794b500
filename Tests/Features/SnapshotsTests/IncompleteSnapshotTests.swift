import Feature
import FeatureAPI
import FeatureModel
import GD2Error
import GlusterModel
import Synchronization
import Testing

@testable import FeatureControl

struct IncompleteSnapshotTests {
    private let core: SnapshotVolumes
    private let call = RouteCall(caller: "uid 0", parameters: [:])

    init() throws {
        core = try SnapshotVolumes(.stopped)
        core.state.withLock { $0.members = [1, 2] }
    }

    private func take() async throws -> SnapshotCreation {
        let creation = try await SnapshotCreation(SnapCreateReq(volume: "gv0", name: "s1"), core)
        try await creation.execute(for: call)
        return creation
    }

    private func restore(_ taken: SnapshotCreation) async throws -> SnapshotStep {
        try await SnapshotRestoration(taken.snapshot, taken.name, core).input
    }

    @Test func bricksWithoutACopyAreEmptied() async throws {
        let taken = try await take()
        #expect(try await restore(taken).emptied == nil)
        core.state.withLock { $0.goneCopies = [0] }
        #expect(try await restore(taken).emptied == [0: .heal])
        let path = try BrickPath(validating: "/d/new")
        core.change { $0.topology.bricks[1].path = path }
        await #expect(throws: GD2Error.self) { try await restore(taken) }
        core.state.withLock { $0.goneCopies = [] }
        #expect(try await restore(taken).emptied == [1: .heal])
        core.state.withLock { $0.unsupported = SnapshotCalls.canEmpty.name }
        await #expect(throws: GD2Error.self) { try await restore(taken) }
    }

    @Test(arguments: [false, nil] as [Bool?])
    func aPossiblyStaleCopyIsNotAHealSource(isHealed: Bool?) async throws {
        core.state.withLock { ($0.isHealed, $0.goneCopies) = (isHealed, [0]) }
        let error = await #expect(throws: GD2Error.self) { try await restore(take()) }
        #expect(error?.message.contains("may not have all the files") == true)
    }

    @Test func anArbiterIsNotAHealSource() async throws {
        core.change { $0.topology.bricks[1].isArbiter = true }
        core.state.withLock { $0.goneCopies = [0] }
        await #expect(throws: GD2Error.self) { try await restore(take()) }
    }

    /// Takes a snapshot of three replicas, of which only the last keeps its copy.
    private func takeLeavingOne(isHealed: Bool?, isArbiter: Bool) async throws -> SnapshotCreation {
        let third = Brick(
            id: BrickID(high: 0, low: 3), peer: PeerID(high: 0, low: 3),
            path: try BrickPath(validating: "/e/gv0"), index: 2, isArbiter: isArbiter)
        let topology = Topology(
            layout: .replicate(copies: isArbiter ? 2 : 3, arbiter: isArbiter),
            bricks: core.current.volume.topology.bricks + [third])
        core.state.withLock {
            $0.volume.topology = topology
            $0.volume.head.state = .started
            $0.members = [1, 2, 3]
            $0.goneCopies = [0, 1]
            $0.isHealed = isHealed
        }
        return try await take()
    }

    @Test func oneCompleteReplicaGivesACloneWithQuorum() async throws {
        let taken = try await takeLeavingOne(isHealed: true, isArbiter: false)
        let clone = try await SnapshotClone(
            SnapCloneReq(name: "c"), of: taken.snapshot, taken.name, core)
        #expect(clone.volume.head.resetting == [1])
        #expect(clone.input.copies[0] == clone.input.copies[2])
        #expect("\(clone.volume.topology.bricks[0].path)" == "/e/c-0")
        #expect(try await SnapshotHealth.examine(core).map(\.isError) == [false])
    }

    @Test(arguments: [(false, false), (nil, false), (true, true)] as [(Bool?, Bool)])
    func oneDoubtfulReplicaIsNotCloned(isHealed: Bool?, isArbiter: Bool) async throws {
        let taken = try await takeLeavingOne(isHealed: isHealed, isArbiter: isArbiter)
        await #expect(throws: GD2Error.self) {
            _ = try await SnapshotClone(
                SnapCloneReq(name: "c"), of: taken.snapshot, taken.name, core)
        }
        let commands = try await SnapshotHealth.examine(core).map(\.command)
        #expect(commands.contains("glustercli snapshot delete s1") == isArbiter)
    }

    @Test func newerSetsAreEmptied() async throws {
        let bricks = core.current.volume.topology.bricks
        core.change { $0.topology = Topology(layout: .distribute, bricks: [bricks[0]]) }
        let taken = try await take()
        core.change { $0.topology.bricks = bricks }
        let input = try await restore(taken)
        #expect(input.emptied == [1: .rebalance] && input.setsRootLayout == true)
    }

    @Test func doctorAndListReportMissingCopies() async throws {
        _ = try await take()
        #expect(try await SnapshotHealth.examine(core).isEmpty)
        core.state.withLock { $0.goneCopies = [1] }
        let listed = try await SnapshotCatalog(core: core).all(of: nil).flatMap(\.snapshots)
        #expect(listed.map(\.warning) == ["the snapshot data of brick h2:/d/gv0 is missing"])
        #expect(try await SnapshotHealth.examine(core).map(\.isError) == [false])
        core.state.withLock { $0.goneCopies = [0, 1] }
        #expect(try await SnapshotHealth.examine(core).map(\.isError) == [true])
    }

    @Test func failedQueriesAreNotHealthy() async throws {
        core.state.withLock { $0.poolUse = 10 }
        _ = try await take()
        core.state.withLock { $0.isSecondNodeDown = true }
        let codes = try await SnapshotHealth.examine(core).map(\.code)
        #expect(codes == ["NOT_CHECKED", "NOT_CHECKED"])
    }

    @Test func aSnapshotThatMayBeActiveIsNotDeleted() async throws {
        let taken = try await take()
        core.state.withLock { $0.lookupFailure = .unavailable }
        await #expect(throws: GD2Error.self) {
            try await SnapshotChange(taken.snapshot, taken.name, core).delete(for: call)
        }
    }

    @Test func damagedSchedulesAreReported() async throws {
        core.change {
            let task = VolumeTask(id: "1", command: "{", startedMs: 0, for: $0.topology)
            $0.head.tasks = [SnapshotSchedules.kind: task]
        }
        #expect(try await ScheduleHealth.examine(core).map(\.code) == ["SNAPSHOT_MISSED"])
    }
}
