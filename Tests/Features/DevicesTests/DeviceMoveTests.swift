import Feature
import FeatureAPI
import FeatureModel
import GD2Error
import GlusterModel
import RESTAPI
import Synchronization
import Testing
import Transaction

@testable import FeatureControl

@Suite struct DeviceMoveTests {
    private func order(
        _ site: DeviceSite, _ peer: String?, _ device: String? = nil, to: String? = nil
    )
        async throws
    {
        var request = DeviceMoveReq()
        (request.peer, request.device, request.to, request.balance) = (
            peer, device, to, peer == nil
        )
        _ = try await site.send("DeviceMoveStart", request)
    }

    private func moves(_ site: DeviceSite) async throws -> [DeviceMove]? {
        try await site.send("DeviceMoveList") as? [DeviceMove]
    }

    private func work(_ site: DeviceSite, runs: Int = 8) async throws {
        for _ in 0..<runs { try await BrickMover().run(on: DeviceSite.id(2), site) }
    }

    private func bricks(_ site: DeviceSite) async throws -> [String: Int] {
        try await DeviceInventory(site).sorted.reduce(into: [:]) { $0[$1.name] = $1.bricks.count }
    }

    @Test func drainingANodeCompletesItsMoveOrder() async throws {
        let site = try await DeviceSite(nodes: 3)
        for number in 1...6 { try await site.create("v\(number)", gib) }
        #expect(
            await site.refusal { try await order(site, "n1") }.contains("no suitable target device")
        )
        try await site.add(4, "/d1", 100 * gib)
        try await order(site, "n1")
        #expect(try await moves(site)?.map(\.to) == Array(repeating: "n4:/d1", count: 6))
        let remove = { _ = try await site.send("DeviceDelete", (), ["peer": "n1", "path": "d1"]) }
        #expect(await site.refusal(remove).contains("has bricks"))
        try await work(site)
        #expect(try await MoveOrder.table.all(site).isEmpty)
        try await remove()
        #expect(try await bricks(site) == ["n2:/d1": 6, "n3:/d1": 6, "n4:/d1": 6])
    }

    @Test func anOrderFromAnEarlierEpochMovesNothingUntilItIsRepeated() async throws {
        let site = try await DeviceSite(nodes: 4)
        try await site.create("v", gib)
        try await order(site, "n1", "/d1")
        let key = Device.key(DeviceSite.id(1), "/d1")
        site.state.withLock { $0.restored[MoveOrder.table.name] = [key] }
        try await work(site)
        #expect(try await bricks(site)["n1:/d1"] == 1)
        #expect(try await moves(site)?.map(\.stopped) == [true])
        guard case .failed = try await Workflow.moves.state(key, site) else {
            Issue.record("the job did not fail")
            return
        }
        try await order(site, "n1", "/d1")
        try await work(site)
        #expect(try await bricks(site)["n1:/d1"] == 0)
    }

    @Test func aHalfFinishedMoveFromAnEarlierEpochIsListed() async throws {
        let site = try await DeviceSite(nodes: 1)
        try await site.create("v", gib) { $0.replica = nil }
        try await site.add(1, "/d2", 100 * gib)
        try await order(site, "n1", "/d1")
        try await BrickMover().run(on: DeviceSite.id(1), site)
        let key = Device.key(DeviceSite.id(1), "/d1")
        site.state.withLock { $0.restored[MoveOrder.table.name] = [key] }
        let move = try await moves(site)?.first
        #expect(move?.stopped == true)
        #expect(move?.to == "n1:/d2")
    }

    @Test func anExplicitTargetWinsOverAnEmptierDevice() async throws {
        let site = try await DeviceSite(nodes: 3)
        try await site.create("v", gib)
        try await site.add(1, "/d2", 2 * gib)
        try await site.add(4, "/d1", 100 * gib)
        try await order(site, "n1", "/d1", to: "/d2/")
        try await work(site)
        #expect(
            site.places(try await site.volume("v").topology.bricks).sorted() == [
                "n1:/d2", "n2:/d1", "n3:/d1",
            ])
    }

    @Test func aRejectedMoveReportsTheReasonAndIsRetried() async throws {
        let site = try await DeviceSite(nodes: 4)
        try await site.create("v", gib)
        try await order(site, "n1", "/d1")
        site.state.withLock { $0.refusal = GD2Error(.conflict, "it is not healed") }
        try await work(site, runs: 1)
        #expect(try await moves(site)?.map(\.obstacle) == ["it is not healed"])
        site.state.withLock { $0.refusal = nil }
        try await work(site)
        #expect(try await moves(site) == [])
        #expect(try await MoveOrder.blockers.all(site).isEmpty)
    }

    @Test func theOnlyReplicaIsNeverDiscarded() async throws {
        let site = try await DeviceSite(nodes: 2)
        try await site.create("v", gib) { $0.replica = nil }
        try await site.add(1, "/d1", 100 * gib) { $0.state = .failed }
        #expect(await site.refusal { try await order(site, "n1") }.contains("only copy"))
        #expect(try await MoveOrder.table.all(site).isEmpty)
    }

    @Test func distributeBricksGetOneSuccessorEachAndAreEmptiedInTurn() async throws {
        let site = try await DeviceSite(nodes: 2)
        let old = try await site.create("v", 4 * gib) { ($0.replica, $0.distribute) = (nil, 4) }
        try await order(site, "n1")
        try await work(site, runs: 1)
        #expect(try await bricks(site) == ["n1:/d1": 2, "n2:/d1": 3])
        #expect(try await moves(site)?.map(\.to) == ["n2:/d1", "n2:/d1"])
        for _ in 0..<3 {
            try await work(site, runs: 1)
            #expect(try await MoveOrder.blockers.all(site).isEmpty)
        }
        #expect(try await bricks(site) == ["n1:/d1": 0, "n2:/d1": 4])
        let new = try await site.volume("v").topology
        #expect(new.capacity == old.topology.capacity && Set(new.bricks.map(\.index)).count == 4)
        #expect(site.state.withLock(\.fences).isEmpty, "a brick was replaced")
    }

    @Test func aResumedDistributeMoveClearsItsBlocker() async throws {
        let site = try await DeviceSite(nodes: 2)
        try await site.create("v", 2 * gib) { ($0.replica, $0.distribute) = (nil, 2) }
        try await order(site, "n1")
        for refusal in [GD2Error(.conflict, "it is locked"), nil] {
            site.state.withLock { $0.refusal = refusal }
            try await work(site, runs: 1)
            #expect(try await moves(site)?.map(\.obstacle) == [refusal?.message])
        }
    }

    @Test func aSecondNodeAddsNoSecondSuccessor() async throws {
        let site = try await DeviceSite(nodes: 3)
        let volume = try await site.create("v", gib) { $0.replica = nil }
        let orders = [Device.key(DeviceSite.id(1), "/d1"): MoveOrder()]
        let move = try #require(MovePlan(orders, try await DeviceInventory(site)).moves.first)
        let add = {
            try await site.addSuccessor(BrickMover.request(move), to: volume, for: site.call)
        }
        try await add()
        #expect(await site.refusal(add).contains("already being moved"))
    }

    @Test func balancingFinishesTheDistributeMovesThatItStarts() async throws {
        let site = try await DeviceSite(nodes: 2)
        for number in 1...8 { try await site.create("v\(number)", 20 * gib) { $0.replica = nil } }
        for node in 1...2 { try await site.add(node, "/d2", 100 * gib) }
        try await order(site, nil)
        try await work(site, runs: 20)
        #expect(try await bricks(site).values.allSatisfy { $0 == 2 })
        #expect(try await MoveOrder.table.all(site).isEmpty)
    }

    @Test func aMoveInheritsTheFenceOfItsOrder() async throws {
        let site = try await DeviceSite(nodes: 4)
        try await site.create("v", gib)
        var request = DeviceMoveReq()
        (request.peer, request.fence) = ("n1", ["n1"])
        _ = try await site.send("DeviceMoveStart", request)
        try await work(site)
        #expect(site.state.withLock(\.fences) == [["\(DeviceSite.id(1))"]])
    }

    @Test func onlyAFailedDeviceMayLoseChanges() async throws {
        let site = try await DeviceSite(nodes: 4)
        try await site.create("v", gib)
        for state in [Device.State.disabled, .failed] {
            try await site.add(1, "/d1", 100 * gib) { $0.state = state }
            let plan = MovePlan(
                [Device.key(DeviceSite.id(1), "/d1"): MoveOrder()], try await DeviceInventory(site))
            #expect(plan.moves.map { BrickMover.request($0).failed } == [state == .failed])
            #expect(plan.moves.allSatisfy { BrickMover.request($0).discardData == nil })
        }
    }

    @Test func balancingFillsNewDevicesAndFinishes() async throws {
        let site = try await DeviceSite(nodes: 3)
        for number in 1...8 { try await site.create("v\(number)", 10 * gib) }
        for node in 1...3 { try await site.add(node, "/d2", 100 * gib) }
        try await order(site, nil)
        try await work(site, runs: 20)
        #expect(try await bricks(site).values.allSatisfy { (3...5).contains($0) })
        #expect(try await MoveOrder.table.all(site).isEmpty)
    }

    @Test(arguments: [false, true])
    func aJobReportsTheOutcomeOfTheMoves(isStopped: Bool) async throws {
        let site = try await DeviceSite(nodes: 4)
        try await site.create("v", gib)
        try await order(site, "n1")
        let key = Device.key(DeviceSite.id(1), "/d1")
        #expect(
            try await Workflow.moves.state(key, site) == .running(left: 1, "bricks left to move: 1")
        )
        if isStopped { _ = try await site.send("DeviceMoveStop") }
        try await work(site)
        #expect(try await Workflow.moves.state(key, site) == (isStopped ? .stopped : .done))
    }

    @Test(arguments: [3, nil])
    func aMoveLastsUntilItsOldBrickIsDeleted(replica: Int?) async throws {
        let site = try await DeviceSite(nodes: 4)
        let volume = try await site.create("v", 4 * gib) {
            ($0.replica, $0.distribute) = (replica, replica == nil ? 4 : nil)
        }
        let old = try #require(volume.topology.bricks.first { $0.peer == DeviceSite.id(1) })
        let (key, job) = (Device.key(DeviceSite.id(1), "/d1"), JobID(high: 7, low: 7))
        let remove = { _ = try await site.send("DeviceDelete", (), ["peer": "n1", "path": "d1"]) }
        try await order(site, "n1")
        site.state.withLock { $0.departed = [DepartedBrick(old, of: volume.name, job: job)] }
        #expect(try await moves(site)?.count == 1, "a brick counts twice")
        try await work(site)
        #expect(try await bricks(site)["n1:/d1"] == 0)
        #expect(
            try await moves(site)?.map(\.obstacle) == [
                "the old brick is being moved to its device's trash (job \(job))"
            ])
        #expect(
            try await Workflow.moves.state(key, site) == .running(left: 1, "bricks left to move: 1")
        )
        #expect(await site.refusal(remove).contains("glustercli job wait \(job)"))

        site.state.withLock { $0.departed = [] }
        try await work(site)
        #expect(try await moves(site) == [])
        #expect(try await Workflow.moves.state(key, site) == .done)
        try await remove()
    }
}
