import Feature
import FeatureAPI
import FeatureModel
import GD2Error
import GlusterModel
import RESTAPI
import Seeded
import Synchronization
import Testing

@testable import FeatureControl
@testable import FeatureNode

@Suite struct DevicePlacementTests {
    @Test func replicasGoToTheEmptiestNodesAndOnlyThoseAreQueried() async throws {
        let site = try await DeviceSite(nodes: 6)
        let first = try await site.create("a", 10 * gib)
        #expect(site.state.withLock { $0.requested } == Set(first.topology.bricks.map(\.peer)))
        let second = try await site.create("b", 10 * gib)
        #expect(Set(site.places(first.topology.bricks + second.topology.bricks)).count == 6)
        #expect(second.topology.capacity == 10 * gib)
        #expect(second.topology.bricks.map(\.index) == [0, 1, 2])
    }

    @Test func aVolumeThatFitsOnNoDeviceGetsMoreSets() async throws {
        let site = try await DeviceSite(nodes: 6)
        let topology = try await site.plan("a", 150 * gib).topology
        #expect(topology.subvolumes.count == 2 && topology.capacity == 150 * gib)
        let output = await site.refusal {
            _ = try await site.plan("a", 150 * gib) { $0.distribute = 1 }
        }
        #expect(output.contains("n1:/d1: not enough space (100.0 GiB free, 153.0 GiB needed)"))
    }

    @Test func brickSizesDependOnTheLayout() async throws {
        let site = try await DeviceSite(nodes: 6)
        func sizes(_ change: (inout VolCreateReq) -> Void) async throws -> [UInt64?] {
            try await site.plan("a", 16 * gib, change).topology.bricks.map {
                $0.space.map { $0.bytes / gib }
            }
        }
        #expect(
            try await sizes { ($0.replica, $0.disperse, $0.disperseRedundancy) = (0, 6, 2) } == [
                4, 4, 4, 4, 4, 4,
            ])
        #expect(try await sizes { ($0.replica, $0.arbiter) = (2, 1) } == [16, 16, 1])
        #expect(try await sizes { ($0.replica, $0.maxBrickSize) = (nil, 9 * gib) } == [8, 8])
        let arbiter = try await site.plan("a", gib) { $0.arbiter = 1 }.topology.bricks
        #expect(arbiter.map(\.isArbiter) == [false, false, true])
        #expect(arbiter.last?.space?.bytes == SizeRequest.brickMin)
    }

    @Test func noZoneHoldsMoreThanASetCanLose() async throws {
        let site = DeviceSite()
        for node in 1...4 { try await site.add(node, "/d1", 100 * gib, zone: node < 4 ? "a" : "b") }
        let output = await site.refusal { _ = try await site.plan("v", gib) }
        #expect(output.contains("in zone a, the volume would not survive the loss of that zone"))
        #expect(output.contains("that zone (use --force"))
        let forced = try await site.plan("v", gib) { $0.force = true }.topology
        #expect(site.places(forced.bricks).contains("n4:/d1"))
    }

    @Test func aDryRunExplainsEachSkippedDevice() async throws {
        let site = DeviceSite()
        for node in 1...8 {
            try await site.add(node, "/d1", node == 4 ? gib : 100 * gib) {
                $0.tags = node == 1 ? [] : ["ssd"]
            }
        }
        try await site.add(9, "/d1", 900 * gib) { ($0.tags, $0.state) = (["ssd"], .disabled) }
        site.state.withLock {
            $0.usages[Device.key(DeviceSite.id(2), "/d1")] = DeviceUsage(
                problem: "its disk does not answer")
            $0.usages[Device.key(DeviceSite.id(3), "/d1")] = DeviceUsage(free: gib, percent: 99)
        }
        let plan = try await site.plan("v", 2 * gib) { $0.deviceTags = ["SSD"] }
        #expect(site.places(plan.topology.bricks) == ["n5:/d1", "n6:/d1", "n7:/d1"])
        #expect(
            plan.notes == [
                "skipped n1:/d1: missing tag ssd", "skipped n2:/d1: its disk does not answer",
                "skipped n3:/d1: device is 99% full",
                "skipped n4:/d1: not enough space (1.0 GiB free, 2.0 GiB needed)",
                "skipped n8:/d1: not chosen, because other devices give a more even layout",
                "skipped n9:/d1: device is marked as disabled",
            ])
    }

    @Test func accountsForSnapshotReserveAndOvercommit() async throws {
        let site = try await DeviceSite(nodes: 3)
        try await site.create("a", 40 * gib) { ($0.snapshot, $0.snapshotReserveFactor) = (true, 2) }
        #expect(
            await site.refusal { _ = try await site.plan("b", 30 * gib) }.contains("18.4 GiB free"))
        for node in 1...3 { try await site.add(node, "/d1", 100 * gib) { $0.overcommit = 1.2 } }
        #expect(try await site.plan("b", 30 * gib).topology.capacity == 30 * gib)
    }

    @Test func aVolumeGrowsInPlaceOrByASet() async throws {
        let site = try await DeviceSite(nodes: 6)
        let volume = try await site.create("a", 80 * gib)
        func grown(_ size: UInt64, sets: Int? = nil) async throws -> Topology {
            var request = VolExpandReq(bricks: [])
            (request.size, request.distribute) = (size, sets)
            return try await SpacePlanning(core: site).plan(.grow(volume, request)).topology
        }
        let larger = try await grown(18 * gib)
        #expect(
            larger.withoutSpaces == volume.topology.withoutSpaces && larger.capacity == 98 * gib)
        #expect(await site.refusal { _ = try await grown(19 * gib) }.contains("--distribute 2"))
        #expect(await site.refusal { _ = try await grown(.max) }.contains("at most"))
        let wider = try await grown(21 * gib, sets: 2)
        #expect(wider.bricks.map(\.index) == Array(0..<6) && wider.capacity == 101 * gib)
    }

    @Test func enforcesTheLimitOfAVolumeGroup() async throws {
        let site = try await DeviceSite(nodes: 3)
        _ = try await site.send(
            "CapacityLimitSet", CapacityLimit(volumes: "web-*", size: 10 * gib, count: 2))
        try await site.create("web-1", 6 * gib)
        try await site.create("db", 20 * gib)
        #expect(
            await site.refusal { try await site.create("web-2", 5 * gib) }.contains(
                "of 10.0 GiB used"))
        try await site.create("web-2", gib)
        #expect(
            await site.refusal { try await site.create("web-3", gib) }.contains(
                "allows only 2 volumes"))
    }

    @Test func rejectsImpossibleRequests() async throws {
        let site = try await DeviceSite(nodes: 3)
        let specs: [(String, (inout VolCreateReq) -> Void)] = [
            ("minimum of 300.0 MiB", { $0.size = 1 }), ("at most", { $0.size = .max }),
            ("between 1 and 256", { $0.distribute = -1 }),
            ("increase the maximum brick size", { $0.maxBrickSize = 1 }),
            ("invalid count", { $0.replica = .max }), ("together", { $0.disperse = 3 }),
            ("valid values: lvm", { $0.provisioner = "ufs" }),
            ("no peer n9", { $0.limitPeers = ["n9"] }),
            ("between 1 and 100", { ($0.snapshot, $0.snapshotReserveFactor) = (true, 1e300) }),
            ("tags", { $0.deviceTags = ["a b"] }),
            ("already has a brick of the same replica or disperse set", { $0.replica = 4 }),
        ]
        for (argv, spec) in specs {
            let output = await site.refusal { _ = try await site.plan("v", gib, spec) }
            #expect(output.contains(argv), "\(argv): \(output)")
        }
    }

    @Test(arguments: 1...rounds(3 as UInt64, long: 10))
    func noDeviceIsOverbookedAndNoSetSharesANode(seed: UInt64) async throws {
        var random = SplitMix(seed: seed)
        let site = DeviceSite()
        for node in 1...6 {
            for disk in 1...2 {
                try await site.add(node, "/d\(disk)", .random(in: 5...40, using: &random) * gib)
            }
        }
        for number in 1...25 {
            _ = try? await site.create("v\(number)", .random(in: 1...20, using: &random) * gib)
        }
        let inventory = try await DeviceInventory(site)
        #expect(inventory.volumes.count >= 3)
        #expect(inventory.entries.values.allSatisfy { $0.promised <= $0.device.limit })
        let sets = inventory.volumes.values.flatMap(\.topology.subvolumes)
        #expect(sets.allSatisfy { Set($0.map(\.peer)).count == 3 })
    }

    @Test func capacityMatchesTheRequestAndBricksIncludeOverhead() async throws {
        let volume = try await DeviceSite(nodes: 3).create("v", 1_000_000_000)
        #expect(volume.topology.capacity == 1_000_000_000)
        #expect(volume.topology.bricks.allSatisfy { DeviceSpace(of: $0)?.bytes == 982 << 20 })
    }

    @Test(arguments: Device.Kind.allCases)
    func theReportedCapacityIsTheLargestVolumeThatFits(kind: Device.Kind) async throws {
        let site = DeviceSite()
        for node in 1...3 { try await site.add(node, "/d1", gib) { $0.kind = kind } }
        let bytes = try await DeviceInventory(site).capacity(
            DeviceFilter(), bricks: 3, dataBricks: 1
        ).available
        #expect(bytes >> 20 == (kind == .lvm || kind == .loop ? 884 : 996))
        _ = try await site.plan("v", bytes)
        await #expect(throws: GD2Error.self) { _ = try await site.plan("v", bytes + 1) }
    }

    @Test(arguments: [0, 2]) func aPartialCloneGrowsAndGetsItsMissingBrick(missing: Int)
        async throws
    {
        let site = try await DeviceSite(nodes: 3)
        var clone = try await site.create("v", 16 * gib) { $0.arbiter = 1 }
        clone.topology.bricks[missing].space = nil
        clone.topology.bricks[missing].peer = clone.topology.bricks[1].peer
        #expect(clone.plannedSpace(for: clone.topology.bricks[missing]) == nil)
        clone.head.resetting = [missing]
        var request = VolExpandReq(bricks: [])
        request.size = 16 * gib
        clone.topology = try await SpacePlanning(core: site).plan(.grow(clone, request)).topology
        var placer = DevicePlacer(try await DeviceInventory(site))
        var bricks = clone.topology.bricks
        let new = placer.replacement(for: bricks[missing], in: clone)
        bricks[missing] = try #require(new)
        let sizes: [UInt64] = bricks.compactMap(\.space).map { $0.bytes / gib }
        #expect(sizes == [32, 32, 2])
        #expect(Set(bricks.map(\.peer)).count == 3)
    }
}
