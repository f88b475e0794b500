import Feature
import FeatureAPI
import FeatureModel
import GD2Error
import GlusterModel
import RESTAPI
import Synchronization
import Testing

@testable import FeatureControl

@Suite struct ReplacementOrderTests {
    private let node = DeviceSite.id(3)

    private func start(_ old: String, _ new: String, code: String?, _ site: DeviceSite)
        async throws -> ReplacementStart
    {
        var request = PeerReplaceReq(replacement: new)
        request.code = code
        return try await ReplacementStart(
            request, RouteCall(caller: "test", parameters: ["peer": old]), site)
    }

    @Test func onlyAnOfflineNodeLosesItsID() async throws {
        let site = try await DeviceSite(nodes: 3)
        #expect(try await !start("n3", "n5", code: "c", site).keepsID)
        await #expect(throws: GD2Error.self) { _ = try await start("n3", "n3", code: "c", site) }
        site.state.withLock { $0.offline = [node] }
        #expect(try await start("n3", "n3", code: "c", site).keepsID)
        #expect(try await start("n3", "n5", code: "c", site).keepsID)
        #expect(try await !start("n3", "n2", code: nil, site).keepsID)
        await #expect(throws: GD2Error.self) { _ = try await start("n3", "n3", code: nil, site) }
        await #expect(throws: GD2Error.self) { _ = try await start("n2", "n3", code: nil, site) }
    }

    @Test func aRepeatedCommandFindsTheNodeUnderItsOldName() async throws {
        let site = try await DeviceSite(nodes: 3)
        site.state.withLock { $0.peers[node]?.replacedName = "old" }
        let again = try await start("old", "n3", code: "used", site)
        #expect(again.keepsID && again.new?.id == node)
    }

    @Test func onlyTheSameCodeRepeatsAFinishedReplacement() async throws {
        let site = try await DeviceSite(nodes: 3)
        var order = ReplacementOrder(old: node, new: node)
        order.codeChecksum = ReplacementStart.checksum(of: "used")
        order.end = .done
        try await ReplacementOrder.table.set("\(node)", order, site)
        #expect(try await start("n3", "n3", code: "used", site).new?.id == node)
        await #expect(throws: GD2Error.self) { _ = try await start("n3", "n3", code: "c", site) }
    }

    @Test(arguments: [false, true])
    func onlyAStoppedReplacementIsReported(hasStopped: Bool) async throws {
        let site = try await DeviceSite(nodes: 3)
        site.state.withLock { $0.peers[node]?.replacedName = "old" }
        var order = ReplacementOrder(old: node, new: node)
        order.job = "job"
        if hasStopped { order.end = .cancelled }
        try await ReplacementOrder.table.set("\(node)", order, site)
        let commands: [String] = try await ReplacementHealth.examine(site).map(\.command)
        let expected: [String] = hasStopped ? ["glustercli peer replace n3 n3"] : []
        #expect(commands == expected)
    }

    @Test func aRefusedTaskStopsOnlyLaterStages() async throws {
        let site = try await DeviceSite(nodes: 3)
        try await ReplacementOrder.table.set(
            "\(node)", ReplacementOrder(old: node, new: node), site)
        var ran: [String] = []
        let tasks = ["refused", "other", "later"].map { (id: String) in
            ReplacementTask(id: id) {
                if id == "refused" { throw GD2Error(.invalid, "no disk") }
                ran.append(id)
                return nil
            }
        }
        var code: ErrorCode?
        for _ in 0..<ReplacementOrder.refusalsMax + 2 {
            let state = try await ReplacementOrder.advance("\(node)", site) { _ in
                [[tasks[0], tasks[1]], [tasks[2]]]
            }
            if case .failed(let error) = state { code = error.code }
        }
        #expect(ran == ["other"] && code == .invalid)
    }

    @Test(arguments: [true, false])
    func theNodeThatRestoredTheStoreFormatsNoDisk(isFirst: Bool) async throws {
        let site = try await DeviceSite(nodes: 3)
        let disk = Device(peer: node, path: "/dev/sdb", kind: .lvm, bytes: 10 * gib)
        try await Device.table.set(disk.key, disk, site)
        let restoration: Peer.Restoration = isFirst ? .first : .later
        site.state.withLock {
            $0.peers[node]?.restoration = restoration
            $0.usages[disk.key] = DeviceUsage(problem: "the thin pool is missing")
            $0.newDisk = disk
        }
        let stages = try await ReplacementOrder(old: node, new: node).stages(site)
        let tasks: [ReplacementTask] = stages.joined().filter { $0.id == disk.path }
        let message = await site.refusal { for task in tasks { _ = try await task.run() } }
        let isFormatted = site.state.withLock { $0.usages[disk.key] == nil }
        #expect(isFormatted != isFirst)
        #expect(message.contains(isFirst ? "glustercli device replace n3 /dev/sdb" : "accepted"))

        _ = try await DiskReplacement(DiskReplaceReq(peer: "n3", path: disk.path), site)
            .start(for: site.call)
        for task in tasks { _ = try await task.run() }
    }

    @Test func anOrderFromARestoredStoreDoesNotRun() async throws {
        let site = try await DeviceSite(nodes: 3)
        try await ReplacementOrder.table.set(
            "\(node)", ReplacementOrder(old: node, new: node), site)
        site.state.withLock { $0.restored[ReplacementOrder.table.name] = ["\(node)"] }
        let state = try await ReplacementOrder.advance("\(node)", site) { _ in [] }
        #expect(state != .done)
    }
}

extension DeviceSite {
    func isReachable(_ peer: Peer) async throws(GD2Error) -> Bool {
        state.withLock { !$0.offline.contains(peer.id) }
    }
}
