import Feature
import FeatureAPI
import FeatureModel
import GlusterModel
import RESTAPI
import Synchronization
import Testing

@testable import FeatureCommands
@testable import FeatureControl

@Suite struct DeviceLossTests {
    private let parameters = ["peer": "n1", "path": "d1"]

    private func makeEvacuation() async throws -> (DeviceSite, DeviceMoveReq) {
        let site = try await DeviceSite(nodes: 3)
        try await site.create("v", gib)
        try await site.add(1, "/d2", 10 * gib)
        site.state.withLock { $0.hasDependents = true }
        var request = DeviceMoveReq()
        (request.peer, request.device) = ("n1", "/d1")
        return (site, request)
    }

    @Test func aRemovalPlansAndReportsEachLossOnce() async throws {
        let (site, request) = try await makeEvacuation()
        let moves = try await MoveRoutes.planStart(request, site.call, site)
        #expect(moves.losses.map(\.object) == ["snapshot/s"])
        let call = RouteCall(caller: "test", parameters: parameters, query: ["after": "evacuate"])
        let removal = try await DeviceRoutes.planRemoval(call, site)
        let planned = Moving.merged([moves, removal]).losses.map(\.object)
        #expect(planned == ["snapshot/s"])
        for _ in 1...2 { _ = try await site.send("DeviceMoveStart", request) }
        try await BrickMover().run(on: DeviceSite.id(1), site)
        _ = try await site.send("DeviceDelete", (), parameters)
        #expect(site.state.withLock { $0.lost } == planned)
    }

    @Test func anEvacuationKeepsAConcurrentEdit() async throws {
        let (site, request) = try await makeEvacuation()
        let start = try await MoveRoutes.Start(request, site)
        try await site.add(1, "/d1", 100 * gib) { $0.state = .failed }
        _ = try await start.store(site)
        let device = try await Device.table.all(site)[Device.key(DeviceSite.id(1), "/d1")]
        #expect(device?.state == .failed)
    }

    @Test func anOmittedMaximumIsALoss() async throws {
        let site = try await DeviceSite(nodes: 1)
        for count in [2, 3, nil, nil] as [Int?] {
            _ = try await site.send(
                "CapacityLimitSet", CapacityLimit(volumes: "web-*", size: gib, count: count))
        }
        #expect(site.state.withLock { $0.lost } == ["limit/web-*"])
    }
}
