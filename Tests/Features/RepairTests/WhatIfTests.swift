import Feature
import FeatureAPI
import GlusterModel
import RESTAPI
import Synchronization
import Testing

@testable import FeatureCommands
@testable import FeatureControl

@Suite struct WhatIfTests {
    private func lines(_ site: RepairSite, _ query: [String: String]) async throws -> [String] {
        try await WhatIf.answer(query, site).volumes.map {
            "\($0.name) \($0.before) \($0.after) \($0.rebuild.rawValue)"
        }
    }

    private func setZones(_ site: RepairSite, _ zones: [String]) {
        for (place, zone) in zones.enumerated() {
            site.edit(place + 1) { $0.metadata[zoneMetadataKey] = zone }
        }
    }

    @Test(arguments: [["node": "n2"], ["node": "n2", "device": "/d1/"]])
    func theWorstAffectedVolumesComeFirst(query: [String: String]) async throws {
        let site = try await RepairSite(nodes: 4)
        try await site.create("three")
        try await site.create("pair", on: [1, 2]) { $0.replica = 2 }
        try await site.create("single", on: [2]) { $0.replica = nil }
        try await site.create("elsewhere", on: [1, 3, 4])
        #expect(
            try await lines(site, query) == [
                "single healthy unavailable impossible", "pair healthy degraded manual",
                "three healthy degraded automatic",
            ])
        #expect(site.state.withLock { $0.writes } == 0)
    }

    @Test func currentFailuresAndNewBricksCount() async throws {
        let site = try await RepairSite(nodes: 5)
        let volume = try await site.create("v")
        site.setDown(3)
        #expect(try await lines(site, ["node": "n2"]) == ["v degraded unavailable manual"])
        site.setDown()
        let new = volume.topology.bricks.filter { $0.peer != DeviceSite.id(2) }.map(\.path)
        site.state.withLock { $0.unfilled = Set(new) }
        #expect(try await lines(site, ["node": "n2"]) == ["v degraded unavailable impossible"])
    }

    @Test func aZoneFailsWithItsSpareDevices() async throws {
        let site = try await RepairSite(nodes: 4)
        try await site.create("v")
        setZones(site, ["a", "b", "c", "c"])
        #expect(try await lines(site, ["node": "n3"]) == ["v healthy degraded automatic"])
        #expect(try await lines(site, ["zone": "C"]) == ["v healthy degraded no-space"])
        let refusal = await site.devices.refusal { _ = try await lines(site, ["zone": "d"]) }
        #expect(refusal == "zone d does not exist; known zones: a, b, c")
    }

    @Test func aLimitedRoleSeesOnlyItsVolumesAndNoPromiseOfSpace() async throws {
        let site = try await RepairSite(nodes: 4)
        for name in ["db", "web"] { try await site.create(name) }
        site.state.withLock { $0.grant = "w" }
        #expect(try await lines(site, ["node": "n2"]) == ["web healthy degraded unknown"])
    }

    @Test(arguments: [[:], ["device": "/d1"], ["node": "n1", "zone": "a"]] as [[String: String]])
    func exactlyOneFailureIsRequired(query: [String: String]) async throws {
        let site = try await RepairSite(nodes: 1)
        let refusal = await site.devices.refusal { _ = try await lines(site, query) }
        #expect(refusal.hasPrefix("specify the failure to simulate"))
    }

    @Test func theTextStartsWithASummary() async throws {
        let site = try await RepairSite(nodes: 4)
        try await site.create("v")
        let text = RepairText.whatIf(try await WhatIf.answer(["node": "n2"], site))
        #expect(
            text.hasPrefix("a failure of node n2 would leave 0 volumes unavailable and 1 degraded"))
    }

    /// `nodes` has the node of each brick, and `zones` the zone of each node in the cluster.
    @Test(arguments: [
        ([1, 2, 3], ["a", "b", "c"], ""), ([1, 1, 2], ["a", "b", "c"], "node n1"),
        ([1, 2, 3], ["a", "a", "c"], "zone a"), ([1, 2, 3], ["a", "a", "a"], ""),
        ([1, 1, 1], ["a"], ""), ([1, 1], ["a", "b"], ""),
        ([1, 1, 2, 2, 3], ["a", "b", "c"], ""), ([2, 2, 1, 1], ["a", "b"], "node n2"),
    ])
    func aLayoutThatOneFailureTakesDownIsReported(nodes: [Int], zones: [String], failure: String)
        async throws
    {
        let site = try await RepairSite(nodes: zones.count)
        var volume = try await site.create("v", on: [1]) { $0.replica = nil }
        let path = try #require(volume.topology.bricks.first).path
        let bricks = nodes.enumerated().map { index, node in
            Brick(
                id: BrickID(high: 1, low: UInt64(index)), peer: DeviceSite.id(node), path: path,
                index: index)
        }
        volume.topology = Topology(
            layout: .replicate(copies: nodes.count, arbiter: false), bricks: bricks)
        setZones(site, zones)
        let finding = LayoutCheck(try await site.peers()).finding(of: volume)
        #expect(finding?.command == (failure.isEmpty ? nil : "glustercli what-if " + failure))
    }
}
