import Feature
import FeatureAPI
import FeatureModel
import GlusterModel
import RESTAPI
import Synchronization
import Testing

@testable import FeatureControl

@Suite struct RebuildPlanTests {
    private func blockers(_ site: RepairSite) async throws -> [String] {
        try await RepairRoutes.plan(site).bricks.map { $0.blocker ?? "none" }
    }

    @Test func theLeastRedundancyComesFirstAndGetsTheSpace() async throws {
        let site = try await RepairSite(nodes: 6)
        try await site.create("a-wide", on: [1, 2, 3, 4, 5], size: 20 * gib) { $0.replica = 5 }
        try await site.create("b-three", size: 20 * gib)
        try await site.create("c-ec", size: 40 * gib) {
            ($0.replica, $0.disperse, $0.disperseRedundancy) = (nil, 3, 1)
        }
        for node in 4...5 { try await site.devices.add(node, "/d1", 21 * gib) }
        try await site.devices.add(6, "/d1", 50 * gib)
        site.setDown(3)
        let bricks = try await RepairRoutes.plan(site).bricks
        #expect(bricks.map(\.volume) == ["c-ec", "b-three", "a-wide"])
        #expect(bricks.map(\.to) == ["n6:/d1", "n6:/d1", nil])
        #expect(bricks.last?.blocker?.contains("not enough space") == true)
    }

    @Test func aBrickIsNeverPlacedOnADownNode() async throws {
        let site = try await RepairSite(nodes: 4)
        try await site.create("v")
        site.setDown(3, 4)
        #expect(try await blockers(site).first?.contains("n4:/d1: node is down") == true)
    }

    @Test(arguments: [(1, "has no redundancy"), (2, "even when only one replica is online")])
    func aBrickThatMayHaveTheOnlyCopyIsSkipped(replicas: Int, reason: String) async throws {
        let site = try await RepairSite(nodes: 4)
        try await site.create("v", on: Array([3, 2].prefix(replicas))) {
            $0.replica = replicas == 1 ? nil : replicas
        }
        try await site.enable()
        site.setDown(3)
        try await site.pass(300, [1: site.runner()])
        #expect(site.requests.isEmpty)
        #expect(try await site.status().reason?.contains(reason) == true)
    }

    @Test func aReplicaWaitsForTheRestOfItsSet() async throws {
        let site = try await RepairSite(nodes: 4)
        let volume = try await site.create("v")
        let other = try #require(volume.bricks(of: DeviceSite.id(2)).first)
        site.setDown(3)
        #expect(try await blockers(site) == ["none"])
        site.state.withLock { $0.unfilled = [other.path] }
        #expect(try await blockers(site).first?.hasSuffix("may still be healing") == true)
        site.state.withLock { $0.offline = [other.id] }
        #expect(try await blockers(site).first?.hasSuffix("is offline") == true)
    }

    @Test func twoNodesOfAVolumeAreNeverFenced() async throws {
        let site = try await RepairSite(nodes: 8)
        try await site.create("v", on: [1, 2, 3, 4, 5, 6], size: 4 * gib) {
            ($0.replica, $0.disperse, $0.disperseRedundancy) = (nil, 6, 2)
        }
        site.setDown(5, 6)
        #expect(try await blockers(site).map { $0.contains("only one failed") } == [true, true])
    }

    @Test func manyFailedDevicesStopThePlan() async throws {
        let site = try await RepairSite(nodes: 9)
        for first in [1, 4, 7] {
            try await site.create("v\(first)", on: [first, first + 1, first + 2])
        }
        for node in [1, 4] { try await site.breakDevice(of: node) }
        #expect(try await RepairRoutes.plan(site).blocker == nil)
        try await site.breakDevice(of: 7)
        #expect(try await RepairRoutes.plan(site).blocker?.contains("3 of 9 devices") == true)
    }

    @Test func aDeviceThatAnAdministratorIsReplacingIsLeftAlone() async throws {
        let site = try await RepairSite(nodes: 4)
        try await site.create("v")
        try await site.breakDevice(of: 3)
        let key = Device.key(DeviceSite.id(3), "/d1")
        try await MoveOrder.table.set(key, MoveOrder(successor: "/d2"), site)
        #expect(try await blockers(site).isEmpty)
    }

    @Test func anEvacuationFencesOnlyTheNodesOfEachVolume() async throws {
        let site = try await DeviceSite(nodes: 5)
        try await site.create("v", gib) { $0.limitPeers = ["n1", "n2", "n3"] }
        var request = DeviceMoveReq()
        (request.peer, request.fence) = ("n3", ["n3", "n5"])
        _ = try await site.send("DeviceMoveStart", request)
        try await BrickMover().run(on: DeviceSite.id(1), site)
        #expect(site.state.withLock { $0.fences } == [["\(DeviceSite.id(3))"]])
    }

    @Test func aPurgeIsShownUnlessAnotherDeviceAvoidsIt() async throws {
        let site = try await RepairSite(nodes: 4)
        let volume = try await site.create("v", size: 5 * gib)
        var brick = volume.topology.bricks[0]
        brick.peer = DeviceSite.id(4)
        var old = FormerVolume(id: VolumeID(high: 0, low: 7), name: volume.name)
        old.trash = [FormerVolume.TrashedBrick(brick, since: 0)]
        let key = Device.key(brick.peer, "/d1")
        site.devices.state.withLock { [old] in $0.former = [old] }
        site.devices.state.withLock { $0.usages[key] = DeviceUsage(free: gib / 2, percent: 80) }
        site.setDown(3)
        let forced = try await RepairRoutes.plan(site)
        #expect(forced.losses?.first?.object == "brick/n4:\(brick.path)")
        try await site.devices.add(4, "/d2", 10 * gib)
        let plan = try await RepairRoutes.plan(site)
        #expect(plan.bricks.first?.to == "n4:/d2")
        #expect(plan.losses == nil)
    }

    @Test func aRebuildThatWasRemovedIsNotStoredAgain() async throws {
        let site = try await RepairSite(nodes: 3)
        let volume = try await site.create("v")
        var old = volume.topology.bricks[0]
        old.id = BrickID(high: 0, low: 7)
        let tracker = RebuildTracker(survey: try await FailureSurvey(site), core: site)
        _ = try await tracker.advance([RepairRecord.Rebuild(volume: volume.id, old: old)])
        #expect(site.events.isEmpty)
        #expect(site.state.withLock { $0.writes } == 0)
    }
}
