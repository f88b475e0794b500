import Feature
import FeatureAPI
import FeatureModel
import GD2Error
import GlusterModel
import RESTAPI
import Synchronization
import Testing

@testable import FeatureControl

@Suite struct RepairRunnerTests {
    /// Four nodes, with repair enabled after 60 s and each volume on n1, n2 and n3.
    private func cluster(_ volumes: [String], atOnce: Int? = nil) async throws
        -> (RepairSite, [Int: RepairRunner])
    {
        let site = try await RepairSite(nodes: 4)
        for name in volumes { try await site.create(name) }
        try await site.enable(atOnce: atOnce)
        return (site, [1: site.runner(), 2: site.runner()])
    }

    @Test func aDownNodeIsRebuiltAfterTheDelayWithoutAcceptingAnyLoss() async throws {
        let (site, runners) = try await cluster(["v"])
        site.setDown(3)
        try await site.pass(60, runners)
        #expect(site.requests.isEmpty)
        let waiting = try await site.status()
        #expect(waiting.state == .waiting && waiting.failures.map(\.secondsLeft) == [15])
        try await site.pass(15, runners)
        #expect(try await site.nodes(of: "v") == ["n1", "n2", "n4"])
        let request = try #require(site.requests.first)
        #expect(request.fence == ["\(DeviceSite.id(3))"])
        #expect(request.failed == nil && request.discardData == nil && request.force == nil)
        #expect(try await site.status().rebuilding.map(\.to) == ["n4:/d1"])
        site.finishHeals()
        try await site.pass(15, runners)
        #expect(site.events == ["repair.started v", "repair.finished v"])
        #expect(try await site.status().state == .idle)
        #expect(try await RepairRecord(site).isIdle)
    }

    @Test(arguments: [false, true])
    func anIdleRepairQueriesNoNodeAndWritesNothing(isEnabled: Bool) async throws {
        let (site, runners) = try await cluster(["v"])
        if !isEnabled {
            try await site.request("RepairDisable")
            site.setDown(3)
        }
        site.state.withLock { $0.writes = 0 }
        try await site.pass(300, runners)
        #expect(site.state.withLock { $0.queries + $0.writes } == 0)
        #expect(site.requests.isEmpty)
    }

    @Test func anOverloadHoldsTheRepair() async throws {
        let (site, runners) = try await cluster(["v"])
        site.state.withLock { $0.isOverloaded = true }
        site.setDown(3)
        try await site.pass(300, runners)
        site.state.withLock { $0.isOverloaded = false }
        try await site.pass(60, runners)
        #expect(site.requests.isEmpty)
        try await site.pass(15, runners)
        #expect(site.requests.count == 1)
    }

    @Test func aWaitingRepairWritesItsStatusOnce() async throws {
        let (site, runners) = try await cluster(["v"])
        site.state.withLock { $0.writes = 0 }
        site.setDown(3)
        try await site.pass(60, runners)
        #expect(site.state.withLock { $0.writes } == 1)
    }

    @Test(arguments: ["return", "restart", "gap"])
    func anInterruptionRestartsTheTimer(interruption: String) async throws {
        let (site, _) = try await cluster(["v"])
        var runners = [1: site.runner()]
        site.setDown(3)
        try await site.pass(60, runners)
        switch interruption {
        case "return":
            site.setDown()
            try await site.pass(15, runners)
            site.setDown(3)
        case "restart": runners = [1: site.runner()]
        default: try await site.pass(3_600, [:])
        }
        try await site.pass(60, runners)
        #expect(site.requests.isEmpty)
        try await site.pass(15, runners)
        #expect(site.requests.count == 1)
    }

    @Test func anotherNodeTakesOverWithItsOwnTimer() async throws {
        let (site, all) = try await cluster(["v"])
        site.setDown(3)
        try await site.pass(60, all)
        #expect(try await site.status().node == "n1")
        site.state.withLock { $0.withoutREST = [DeviceSite.id(1)] }
        try await site.pass(15, all.filter { $0.key == 2 })
        #expect(site.requests.count == 1)
    }

    @Test func aNodeThatAvoidsRolesIsNotTakenForDown() async throws {
        let (site, runners) = try await cluster(["v"])
        site.edit(3) { $0.avoidsRoles = true }
        try await site.pass(300, runners)
        #expect(try await site.status().state == .idle)
        #expect(site.requests.isEmpty)
    }

    @Test func onlyAFewBricksHealAtOnce() async throws {
        let (site, runners) = try await cluster(["a", "b", "c", "d", "e"])
        site.setDown(3)
        for expected in [2, 4, 5] {
            try await site.pass(300, runners)
            #expect(site.requests.count == expected)
            site.finishHeals()
        }
    }

    @Test func nothingRemainsQueuedWhenTheNodeReturnsHalfway() async throws {
        let (site, runners) = try await cluster(["a", "b"], atOnce: 1)
        site.setDown(3)
        try await site.pass(75, runners)
        site.setDown()
        site.finishHeals()
        try await site.pass(300, runners)
        #expect(try await site.nodes(of: "a") == ["n1", "n2", "n4"])
        #expect(try await site.nodes(of: "b") == ["n1", "n2", "n3"])
        #expect(site.events == ["repair.started a", "repair.finished a"])
        #expect(try await site.status().state == .idle)
    }

    @Test func anImpossibleDisperseRebuildFreesItsSlot() async throws {
        let site = try await RepairSite(nodes: 7)
        try await site.create("e", size: 2 * gib) {
            ($0.replica, $0.disperse, $0.disperseRedundancy) = (nil, 3, 1)
        }
        try await site.create("r", on: [2, 5, 6])
        try await site.enable(atOnce: 1)
        let runners = [1: site.runner()]
        for node in [3, 2] {
            try await site.breakDevice(of: node)
            try await site.pass(90, runners)
        }
        #expect(site.events == ["repair.started e", "repair.started r"])
        let healed = try await site.volume("r").topology.bricks.map(\.path)
        site.state.withLock { $0.unfilled.subtract(healed) }
        try await site.pass(15, runners)
        #expect(try await site.status().reason?.contains("too few up-to-date bricks") == true)
    }

    @Test(arguments: [
        (true, "peer replace n3 n3 --code CODE"), (false, "device replace n3 /d1"),
    ])
    func withoutASpareDoctorLeadsToTheReplacement(isNode: Bool, command: String) async throws {
        let site = try await RepairSite(nodes: 3)
        try await site.create("v")
        try await site.enable()
        let runners = [1: site.runner()]
        if isNode { site.setDown(3) } else { try await site.breakDevice(of: 3) }
        try await site.pass(30, runners)
        let pending = try await RepairHealth.examine(site)
        #expect(pending.map(\.code) == ["REPAIR_PENDING"])
        #expect(pending.first?.node == (isNode ? "n3" : nil))
        try await site.pass(60, runners)
        #expect(try await RepairHealth.examine(site).map(\.command) == ["glustercli \(command)"])
        let fixes: [FixInfo] = try await RepairHealth.examine(site).compactMap(\.fix)
        let move = FixInfo(action: "move-bricks", arguments: ["node": "n3"])
        #expect(fixes == (isNode ? [] : [move]))
    }

    @Test func aNewBrickThatFailsIsRebuiltAgain() async throws {
        let (site, runners) = try await cluster(["v"], atOnce: 1)
        try await site.breakDevice(of: 3)
        try await site.pass(75, runners)
        try await site.devices.add(3, "/d2", 100 * gib)
        site.setDown(4)
        try await site.pass(75, runners)
        #expect(try await site.nodes(of: "v") == ["n1", "n2", "n3"])
        #expect(site.events == ["repair.started v", "repair.started v"])
    }

    @Test(arguments: [false, true])
    func aFailedDeviceIsRebuiltWithoutAFence(isMarked: Bool) async throws {
        let (site, runners) = try await cluster(["v"])
        if isMarked {
            try await site.devices.add(3, "/d1", 100 * gib) { $0.state = .failed }
        } else {
            try await site.breakDevice(of: 3)
        }
        try await site.pass(75, runners)
        #expect(try await site.nodes(of: "v") == ["n1", "n2", "n4"])
        #expect(site.requests.allSatisfy { $0.fence == nil && $0.failed == nil })
    }

    @Test(arguments: [false, true])
    func anOfflineBrickAloneIsNoFailure(isDeviceUnknown: Bool) async throws {
        let (site, runners) = try await cluster(["v"])
        try await site.breakDevice(of: 3)
        let unknown = DeviceUsage(problem: "lvs timed out", isKnown: false)
        let key = Device.key(DeviceSite.id(3), "/d1")
        site.devices.state.withLock { $0.usages[key] = isDeviceUnknown ? unknown : nil }
        try await site.pass(300, runners)
        #expect(site.requests.isEmpty)
    }

    @Test func aNodeIsNotFencedBeforeItsOwnDelay() async throws {
        let site = try await RepairSite(nodes: 8)
        let volume = try await site.create("v", on: [3, 4, 5, 6, 7, 8]) { $0.distribute = 2 }
        let nodes = volume.topology.subvolumes.compactMap { $0.first.map { Int($0.peer.low) } }
        let runners = [1: site.runner()]
        try await site.enable()
        try await site.breakDevice(of: nodes[0])
        try await site.pass(60, runners)
        site.setDown(nodes[1])
        try await site.pass(60, runners)
        #expect(site.requests.isEmpty)
        try await site.pass(15, runners)
        #expect(site.requests.count == 2)
    }

    @Test(arguments: [
        ("maintenance", "node n4 is in maintenance", "peer maintenance exit n4"),
        ("rollout", "a GlusterFS upgrade (rollout) is in progress", "rollout stop"),
        ("space", "not enough space", "peer replace n3 n3 --code CODE"),
        (
            "responding", "n3 seems to have failed but still responds at 10.1.0.3",
            "start gd2.target"
        ),
        ("refusal", "it has missed changes", "repair plan"),
    ])
    func aStopIsReportedOnceAndEndsWithItsCause(cause: String, reason: String, command: String)
        async throws
    {
        let (site, runners) = try await cluster(["v"])
        // The address of a container bridge exists on every node, and proves nothing.
        for node in 1...4 { site.edit(node) { $0.interfaces = ["172.17.0.1", "10.1.0.\(node)"] } }
        func set(_ isOn: Bool) async throws {
            let active = isOn ? cause : ""
            site.edit(4) {
                $0.isInMaintenance = active == "maintenance"
                $0.rolloutPhase = active == "rollout" ? .waiting : nil
            }
            try await site.devices.add(4, "/d1", active == "space" ? gib / 2 : 100 * gib)
            let addresses: Set<String> = ["172.17.0.1", active == "responding" ? "10.1.0.3" : ""]
            site.state.withLock { $0.responding = addresses }
            let refusal = active == "refusal" ? GD2Error(.conflict, reason) : nil
            site.devices.state.withLock { $0.refusal = refusal }
        }
        try await set(true)
        try await site.pass(300, runners)
        #expect(site.events.isEmpty, "repair stopped although nothing had failed")
        site.setDown(3)
        try await site.pass(600, runners)
        let status = try await site.status()
        #expect(status.state == .stopped && status.reason?.contains(reason) == true, "\(status)")
        #expect(site.events == ["repair.stopped"])
        #expect(site.requests.count <= (cause == "refusal" ? 7 : 0))
        let findings = try await RepairHealth.examine(site)
        #expect(findings.map(\.code) == ["REPAIR_STOPPED"])
        #expect(findings.first?.command.hasSuffix(" " + command) == true)
        try await set(false)
        try await site.pass(315, runners)
        #expect(try await site.nodes(of: "v") == ["n1", "n2", "n4"])
        #expect(try await RepairHealth.examine(site).isEmpty)
    }

    @Test func tooManyFailuresStopEveryRebuild() async throws {
        let site = try await RepairSite(nodes: 6)
        try await site.create("a", on: [1, 2, 5])
        try await site.create("b", on: [1, 2, 6])
        try await site.enable()
        site.setDown(5, 6)
        try await site.pass(300, [1: site.runner()])
        #expect(site.requests.isEmpty)
        #expect(try await site.status().reason?.contains("2 of 6 nodes are down") == true)
    }

    @Test func disablingRemovesTheRecordEvenIfItIsUnreadable() async throws {
        let (site, _) = try await cluster(["v"])
        try await site.setSettings([RepairRecord.statusKey: "{"], RepairRecord.feature)
        #expect(await site.devices.refusal { _ = try await site.status() }.contains("disable"))
        try await site.request("RepairDisable")
        #expect(try await site.status().state == .disabled)
    }

    @Test(arguments: [(9, 2), (60, 0), (60, 65), (Int.max, 2)])
    func invalidSettingsAreRejected(seconds: Int, atOnce: Int) async throws {
        let site = try await RepairSite(nodes: 1)
        let refusal = await site.devices.refusal {
            try await site.enable(after: seconds, atOnce: atOnce)
        }
        #expect(refusal.hasPrefix("invalid"))
    }
}
