import Feature
import FeatureAPI
import FeatureModel
import GD2Error
import GlusterModel
import RESTAPI
import Synchronization
import Testing

@testable import FeatureControl

/// Three nodes with nearly full devices. The disk of n1 has been swapped.
@Suite struct DiskReplacementTests {
    private let site: DeviceSite
    private let node = DeviceSite.id(1)
    private let key = Device.key(DeviceSite.id(1), "/d1")

    init() async throws {
        let site = try await DeviceSite(nodes: 3, each: 10 * gib)
        self.site = site
        let disk = Device(peer: DeviceSite.id(1), path: "/d1", kind: .btrfs, bytes: 10 * gib)
        for name in ["a", "b"] {
            let ids = try await site.create(name, 4 * gib).bricks(of: disk.peer).map(\.id)
            site.state.withLock { $0.missing.formUnion(ids) }
        }
        site.state.withLock {
            $0.usages[disk.key] = DeviceUsage(problem: "the marker is missing")
            $0.newDisk = disk
        }
    }

    @discardableResult private func replace() async throws -> DiskReplaceInfo {
        try await DiskReplacement(DiskReplaceReq(peer: "n1", path: "/d1"), site)
            .start(for: site.call)
    }

    /// Returns the volumes whose brick is still missing after a run.
    private func work() async throws -> [String] {
        try await DiskRebuilder().run(on: node, site)
        let missing = site.state.withLock { $0.missing }
        let bricks = try await DeviceInventory(site).entries[key]?.bricks ?? []
        #expect(bricks.count == 2)
        return bricks.filter { missing.contains($0.brick.id) }.map { "\($0.volume)" }
    }

    @Test func bricksAreRebuiltOnTheSameDeviceOnlyOnce() async throws {
        let first = try await replace()
        #expect(try await replace() == first)
        #expect(try await work().isEmpty)
        #expect(try await Workflow.diskReplacement.state(key, site) == .done)
        #expect(try await replace().job == nil)
    }

    @Test(arguments: ["no disk is mounted", "not enough space", "last copy", "timed out"])
    func aRefusedRequestChangesNothing(cause: String) async throws {
        site.state.withLock {
            switch cause {
            case "no disk is mounted": $0.mountPoint = "/"
            case "not enough space": $0.newDisk?.bytes = 6 * gib
            case "last copy": $0.refusal = GD2Error(.conflict, cause)
            default: $0.usages[key] = DeviceUsage(problem: cause, isKnown: false)
            }
        }
        let before = site.state.withLock { $0 }
        let message = await site.refusal { _ = try await replace() }
        let after = site.state.withLock { $0 }
        #expect(message.contains(cause))
        #expect(after.settings == before.settings && after.usages == before.usages)
    }

    @Test func aStoppedVolumeIsRebuiltByTheNextRequest() async throws {
        site.state.withLock { $0.volumes[0].head.state = .stopped }
        #expect(try await replace().skipped.count == 1)
        #expect(try await work() == ["a"])
        site.state.withLock { $0.volumes[0].head.state = .started }
        try await replace()
        #expect(try await work().isEmpty)
    }

    @Test func aCancelledOrRestoredOrderRebuildsNothing() async throws {
        try await replace()
        try await Workflow.diskReplacement.cancel?(key, site)
        #expect(try await work() == ["a", "b"])
        try await replace()
        site.state.withLock { $0.restored[RebuildOrder.table.name] = [key] }
        #expect(try await work() == ["a", "b"])
    }

    @Test func aWaitingJobKeepsTheBricksOfADiskThatIsBack() async throws {
        try await replace()
        site.state.withLock { $0.missing = [] }
        let before = try await site.volume("a").topology.bricks
        _ = try await work()
        let after = try await site.volume("a").topology.bricks
        #expect(after == before)
    }

    @Test func aDiskThatHasOnlyLostItsMarkerKeepsItsSizeAndSnapshots() async throws {
        site.state.withLock {
            $0.missing = []
            $0.hasDependents = true
            $0.newDisk?.bytes = gib
        }
        try await replace()
        let device = try await Device.table.all(site)[key]
        let lost = site.state.withLock { $0.lost }
        #expect(device?.bytes == 10 * gib)
        #expect(lost.isEmpty)
    }

    @Test func aSetWithoutSourcesIsSkipped() async throws {
        site.state.withLock { $0.offline = [DeviceSite.id(2), DeviceSite.id(3)] }
        let info = try await replace()
        #expect(info.skipped.count == 2)
    }

    @Test func aResetIsRefusedWithTheRightCommand() async throws {
        let volume = try await site.volume("a")
        let removal = BrickRemoval(.resetCommit, of: volume.bricks(of: node), from: volume)
        let message = await site.refusal {
            _ = try await ResetAdmission().review(.brickRemoval(removal), site)
        }
        #expect(message.hasSuffix("glustercli device replace n1 /d1"))
    }

    @Test func onlyAnAcceptedMoveMarksTheDeviceAsFailed() async throws {
        var request = DeviceMoveReq()
        (request.peer, request.device, request.failed) = ("n1", "/d1", true)
        _ = try? await site.send("DeviceMoveStart", request)
        #expect(try await Device.table.all(site)[key]?.state == .enabled)
        try await site.add(1, "/d2", 10 * gib)
        _ = try await site.send("DeviceMoveStart", request)
        #expect(try await Device.table.all(site)[key]?.state == .failed)
    }
}
