import Feature
import FeatureModel
import GlusterModel
import RESTAPI
import Synchronization
import Testing

@testable import FeatureControl

@Suite struct DeviceHealthTests {
    private let site: DeviceSite
    private let volume: Volume

    init() async throws {
        let site = try await DeviceSite(nodes: 3, each: 10 * gib)
        self.site = site
        volume = try await site.create("v", 9 * gib)
    }

    private func findings(withFirst usage: DeviceUsage) async throws -> [FeatureFinding] {
        site.state.withLock { $0.usages[Device.key(DeviceSite.id(1), "/d1")] = usage }
        return try await DeviceHealth.examine(site)
    }

    @Test func aFailedDeviceIsRemovedOnlyIfItsBricksCanBeRebuilt() async throws {
        let failed = DeviceUsage(problem: "the disk is not responding")
        let first = try #require(try await findings(withFirst: failed).first)
        #expect(first.code == "DEVICE_FAILED" && first.next.contains("a new disk"))
        #expect(first.command == "glustercli device replace n1 /d1")
        #expect(first.fix == FixInfo(action: "move-bricks", arguments: ["node": "n1"]))
        #expect(first.bricks == Set(volume.bricks(of: DeviceSite.id(1)).map(\.id)))
        try await site.add(1, "/d2", 10 * gib)
        let commands = try await findings(withFirst: failed).map(\.command)
        #expect(commands == ["glustercli device remove n1 /d1 --failed"])
        site.state.withLock { $0.offline = [DeviceSite.id(2)] }
        let last = try await findings(withFirst: failed).map(\.command)
        #expect(last == ["glustercli device show n1 /d1"])
    }

    @Test func aWorkingDeviceThatIsMarkedAsFailedCanBeEnabled() async throws {
        try await site.add(1, "/d1", 10 * gib) { $0.state = .failed }
        let commands = try await DeviceHealth.examine(site).map(\.command)
        #expect(commands == ["glustercli device set n1 /d1 --state enabled"])
    }

    @Test func aNodeWithoutBricksReportsAFailingDisk() async throws {
        try await site.add(4, "/d1", 10 * gib)
        site.state.withLock { $0.disks.predictions = ["serial A": "worn"] }
        let commands = try await DiskHealth.examine(site).map(\.command)
        #expect(commands.contains("glustercli device scan n4"))
    }

    @Test func theAdviceForAFullDeviceDependsOnTheCause() async throws {
        #expect(try await findings(withFirst: DeviceUsage(free: gib, percent: 79)).isEmpty)
        let full = DeviceUsage(free: gib, percent: 80)
        try await site.add(1, "/d2", 10 * gib)
        #expect(
            try await findings(withFirst: full).map(\.command) == ["glustercli device show n1 /d1"])
        try await site.add(1, "/d3", 100 * gib)
        let moving = try await findings(withFirst: full).map(\.command)
        #expect(moving == ["glustercli device evacuate n1 /d1"])
        var old = FormerVolume(id: VolumeID(high: 0, low: 7), name: volume.name)
        old.trash = volume.bricks(of: DeviceSite.id(1)).map { .init($0, since: 0) }
        site.state.withLock { [old] in $0.former = [old] }
        let emptying = try await findings(withFirst: full).map(\.command)
        #expect(emptying == ["glustercli trash empty \(old.id)"])
    }

    @Test func aTimeoutIsReportedUnlessTheNodeIsDown() async throws {
        let unknown = DeviceUsage(problem: "timed out", isKnown: false)
        let finding = try #require(try await findings(withFirst: unknown).first)
        #expect(finding.code == "NOT_CHECKED" && finding.node == "n1")
        #expect(finding.why == "cannot check the usage of device /d1 on n1: timed out")
        site.state.withLock { $0.offline = [DeviceSite.id(1)] }
        #expect(try await findings(withFirst: unknown) == [FeatureFinding.skipped(volume.name)])
    }
}
