import FeatureAPI
import FeatureModel
import GlusterModel
import RESTAPI
import Synchronization
import Testing

@testable import FeatureControl

/// Covers volumes that enter a group with existing bricks: clones and renamed volumes.
@Suite struct CapacityLimitTests {
    @Test(arguments: [
        ("web-1", "web-2", "accepted"), ("db", "other", "accepted"),
        ("db", "web-2", "would be exceeded"),
    ])
    func aRenameCountsOnlyAgainstNewlyMatchedGroups(old: String, new: String, says: String)
        async throws
    {
        let site = try await DeviceSite(nodes: 3)
        for name in ["web-1", "db"] { try await site.create(name, 2 * gib) }
        _ = try await site.send(
            "CapacityLimitSet", CapacityLimit(volumes: "web-*", size: 3 * gib, count: nil))
        let (volume, name) = (try await site.volume(old), try VolumeName(validating: new))
        let output = await site.refusal { try await DevicePlanner.admit(volume, as: name, site) }
        #expect(output.contains(says))
        #expect(try await DevicePlanner.isLimited(new, site) == new.hasPrefix("web-"))
    }

    @Test func capacityFollowsTheSmallestNodesAndTheLimits() async throws {
        let site = try await DeviceSite(nodes: 3, each: 10 * gib)
        try await site.create("db", 6 * gib) { $0.replica = 1 }
        _ = try await site.send(
            "CapacityLimitSet", CapacityLimit(volumes: "web-*", size: 3 * gib, count: nil))
        let cases: [(name: String, bricks: Int, data: Int, mebibytes: UInt64)] = [
            ("a", 1, 1, 23_941), ("a", 2, 1, 11_970), ("a", 3, 1, 3_879), ("a", 3, 2, 7_758),
            ("a", 4, 1, 0),
            ("web-1", 1, 1, 3_072),
        ]
        for (name, bricks, data, mebibytes) in cases {
            let info = try await DevicePlanner.capacity(
                for: VolCreateReq(name: name, subvols: []), bricks: bricks, dataBricks: data, site)
            #expect(info.available >> 20 == mebibytes && info.nodes == 3)
        }
    }

    @Test func aCloneCountsAgainstTheLimit() async throws {
        let site = try await DeviceSite(nodes: 3)
        var clone = try await site.create("web-1", gib)
        _ = try await site.send(
            "CapacityLimitSet", CapacityLimit(volumes: "web-*", size: nil, count: 1))
        (clone.head.id, clone.head.name) = (
            VolumeID(high: 1, low: 1), try VolumeName(validating: "web-2")
        )
        let output = await site.refusal {
            try await DevicePlanner.admit(clone, as: clone.name, site)
        }
        #expect(
            output.contains(
                "the capacity limit for volumes matching web-* allows only 1 volume"))
    }

    @Test func capacityOmitsFailedDevicesAndCountsUnknownUsage() async throws {
        let site = try await DeviceSite(nodes: 3, each: 95 * gib)
        _ = try await site.create("v", gib) { _ in }
        try await site.add(3, "/d1", 95 * gib) { $0.kind = .lvm }
        try await site.add(1, "/d2", 7 * gib) { $0.state = .failed }
        site.state.withLock {
            $0.usages[Device.key(DeviceSite.id(1), "/d1")] = DeviceUsage(free: 98 * gib, percent: 2)
            $0.usages[Device.key(DeviceSite.id(2), "/d1")] = DeviceUsage(problem: "no response")
        }
        let sum = try #require(try await site.send("DeviceCapacity") as? DeviceCapacity)
        #expect(sum.devices == 3 && sum.unmeasured == 1)
        #expect(sum.total == 285 * gib)
        #expect(sum.allocated / gib == 3)
        #expect(sum.used == 2 * gib)
    }
}
