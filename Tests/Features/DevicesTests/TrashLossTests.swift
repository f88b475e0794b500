import Feature
import FeatureAPI
import FeatureModel
import GD2Error
import GlusterModel
import RESTAPI
import Synchronization
import Testing

@testable import FeatureCommands
@testable import FeatureControl

@Suite struct TrashLossTests {
    /// Returns one node whose device has had /d1/b0 in the trash since 0 s, and /d1/b1 since 100 s.
    private func makeSite(freeBytes: UInt64 = gib / 2) async throws -> DeviceSite {
        let site = try await DeviceSite(nodes: 1)
        var old = FormerVolume(
            id: VolumeID(high: 0, low: 7), name: try VolumeName(validating: "old"))
        for number in [1, 0] {
            var brick = Brick(
                id: BrickID(high: 0, low: UInt64(number)), peer: DeviceSite.id(1),
                path: try BrickPath(validating: "/d1/b\(number)"), index: number)
            brick.space = BrickSpace(device: "/d1", provisioner: "btrfs", bytes: 40 * gib)
            old.trash.append(FormerVolume.TrashedBrick(brick, since: Int64(number * 100)))
        }
        let key = Device.key(DeviceSite.id(1), "/d1")
        site.state.withLock { [old] in $0.former = [old] }
        site.state.withLock { $0.usages[key] = DeviceUsage(free: freeBytes, percent: 80) }
        return site
    }

    @Test func theRetentionNeedsAUnit() throws {
        #expect(throws: GD2Error.self) { try TrashRetention.seconds("7") }
        #expect(try TrashRetention.seconds("0") == 0)
        #expect(try TrashRetention.seconds("7d") == 604_800)
    }

    @Test func onlyAShorterRetentionLosesBricks() async throws {
        let site = try await makeSite()
        let shorter = try await TrashRoutes.planRetention(
            TrashConfig(keepSeconds: 150), site, now: 200)
        #expect(shorter.losses.map(\.object) == ["brick/n1:/d1/b1", "brick/n1:/d1/b0"])
        let areImmediate = shorter.losses.map { $0.text.contains("immediately") }
        #expect(areImmediate == [false, true])
        let longer = try await TrashRoutes.planRetention(
            TrashConfig(keepSeconds: 604_800), site, now: 200)
        #expect(longer.changes.map(\.object) == ["trash"])
    }

    @Test(arguments: [gib / 2, 2 * gib, 12 * gib] as [UInt64])
    func aSmallerDeviceIsPreferredToAPurge(freeBytes: UInt64) async throws {
        let site = try await makeSite(freeBytes: freeBytes)
        try await site.add(1, "/d2", 10 * gib)
        let plan = try await site.plan("fresh", 5 * gib) { $0.replica = nil }
        #expect(site.places(plan.topology.bricks) == ["n1:/d2"])
        #expect(plan.losses.isEmpty)
    }

    @Test func newBricksOnOneDeviceAddUp() async throws {
        let site = try await makeSite(freeBytes: 18 * gib)
        let one = try await site.plan("one", 5 * gib) { $0.replica = nil }
        #expect(one.notes.isEmpty)
        let two = try await site.plan("two", 10 * gib) { ($0.replica, $0.distribute) = (nil, 2) }
        #expect(two.notes.count == 1)
        try await site.add(1, "/d2", 30 * gib)
        let three = try await site.plan("three", 15 * gib) {
            ($0.replica, $0.distribute) = (nil, 3)
        }
        #expect(site.places(three.topology.bricks) == ["n1:/d1", "n1:/d2", "n1:/d2"])
    }

    @Test(arguments: [1, 9] as [UInt64])
    func growingInPlaceWarnsIfTheDeviceWouldFill(moreGiB: UInt64) async throws {
        let site = try await makeSite(freeBytes: 18 * gib)
        let volume = try await site.create("v", 20 * gib) { $0.replica = nil }
        var request = VolExpandReq(bricks: [])
        request.size = moreGiB * gib
        let plan = try await SpacePlanning(core: site).plan(.grow(volume, request))
        #expect(plan.notes.isEmpty == (moreGiB == 1))
        #expect(plan.losses.isEmpty)
    }

    @Test func aSafeDeviceFromTheLastRoundIsUsed() async throws {
        let site = try await makeSite()
        for node in 2...6 { try await site.add(node, "/d1", UInt64(100 - node) * gib) }
        for node in 2...4 {
            let key = Device.key(DeviceSite.id(node), "/d1")
            site.state.withLock { $0.usages[key] = DeviceUsage(problem: "not mounted") }
        }
        let plan = try await site.plan("fresh", 5 * gib) { $0.replica = nil }
        #expect(site.places(plan.topology.bricks) == ["n5:/d1"])
    }

    /// Adds a volume, which avoids the trash and is therefore on /d2.
    private func makeSiteWithVolume(freeBytes: UInt64) async throws -> DeviceSite {
        let site = try await makeSite(freeBytes: freeBytes)
        try await site.add(1, "/d2", 10 * gib)
        try await site.create("v", 5 * gib) { $0.replica = nil }
        return site
    }

    @Test func anEvacuationPlansTheTargetOfTheRealMove() async throws {
        let site = try await makeSiteWithVolume(freeBytes: gib / 2)
        var request = DeviceMoveReq()
        (request.peer, request.device) = ("n1", "/d2")
        let forced = try await MoveRoutes.planStart(request, site.call, site)
        #expect(forced.losses.map(\.object) == ["brick/n1:/d1/b0", "trash/n1:/d1"])
        try await site.add(1, "/d3", 10 * gib)
        let plan = try await MoveRoutes.planStart(request, site.call, site)
        #expect(plan.changes.last?.to == "n1:/d3")
        #expect(plan.losses.isEmpty)
    }

    @Test func aPendingRebalanceShowsItsLossesAndIsNotComplete() async throws {
        let site = try await makeSiteWithVolume(freeBytes: 12 * gib)
        var request = DeviceMoveReq()
        request.balance = true
        let plan = try await MoveRoutes.planStart(request, site.call, site)
        #expect(plan.losses.map(\.object) == ["trash/n1:/d1"])
        #expect(throws: GD2Error.self) { try Moving.requireBalanced(plan) }
        try Moving.requireBalanced(DryRunInfo(changes: []))
    }

    @Test func removingADeviceLosesItsTrash() async throws {
        let site = try await makeSite()
        let route = ControlPart.devices.routes.first { $0.description.name == "DeviceDelete" }
        let call = RouteCall(caller: "test", parameters: ["peer": "n1", "path": "d1"])
        let plan = try await route?.plan?((), call, site)
        #expect(plan?.losses.count == 2)
    }

    @Test func anUnavoidablePurgeIsInThePlan() async throws {
        let site = try await makeSite()
        let plan = try await site.plan("fresh", 5 * gib) { $0.replica = nil }
        #expect(plan.losses.map(\.object) == ["brick/n1:/d1/b0"])
        // `--discard-data` prompts for a loss of files even without a terminal.
        #expect(plan.losses.first?.isLoss == false)
    }

    @Test func aRebalancePrefersADeviceThatKeepsItsTrash() async throws {
        let site = try await makeSiteWithVolume(freeBytes: 12 * gib)
        try await site.add(1, "/d3", 60 * gib)
        var request = DeviceMoveReq()
        request.balance = true
        #expect(try await MoveRoutes.planStart(request, site.call, site).losses.isEmpty)
        _ = try await site.send("DeviceMoveStart", request)
        try await BrickMover().run(on: DeviceSite.id(1), site)
        let bricks = try await site.volume("v").topology.bricks
        #expect(site.places(bricks) == ["n1:/d2", "n1:/d3"])
    }

    @Test(arguments: [true, false])
    func aRestoredStoreDoesNotShortenTheRetention(hasSetting: Bool) async throws {
        let site = try await makeSite()
        let short = TrashConfig(keepSeconds: 60)
        if hasSetting {
            _ = try await site.send("TrashConfigure", short)
            site.state.withLock { $0.restored[TrashConfig.table.name] = [TrashConfig.key] }
        }
        site.state.withLock { $0.former[0].trash[0].keepSeconds = 604_800 }
        let trash = site.state.withLock { $0.former[0].trash }
        let restored = try await TrashPolicy(site)
        let due = TrashSweeper.due(trash, keeping: restored, now: 100_000) { _ in 0 }
        #expect(due == [trash[1].brick.id])
        let plan = try await TrashRoutes.planRetention(short, site, now: 100_000)
        #expect(plan.losses.first?.object == "brick/n1:/d1/b1")
        _ = try await site.send("TrashConfigure", short)
        #expect(try await TrashPolicy(site).seconds(for: trash[0]) == 60)
    }
}
