import Feature
import FeatureAPI
import GD2Error
import GlusterModel
import Synchronization
import TemporaryFolder
import Testing

@testable import FeatureControl
@testable import FeatureModel

@Suite struct TakeOverTests {
    private let call = RouteCall(caller: "test", parameters: [:])

    private func step(_ nodes: GlusterdNodes, _ node: String? = nil) async throws -> TakeOver {
        try await TakeOver(ImportNodeReq(node: node), nodes)
    }

    private func begun(_ count: Int, _ path: String, restless: Set<PeerID> = []) async throws
        -> GlusterdNodes
    {
        let nodes = try GlusterdNodes(count, in: path, restless: restless)
        let all = try await nodes.allPeers()
        nodes.running.withLock { $0 = all }
        try await step(nodes).begin()
        _ = try await ImportVolumesRoute.route.answer(
            ImportVolumesReq(volumes: ["gv0"]), call, nodes)
        return nodes
    }

    private func expectRefusal(_ arguments: String, _ body: () async throws -> Void) async {
        let error = await #expect(throws: GD2Error.self) { try await body() }
        #expect(error?.message.contains(arguments) == true, "\(error?.message ?? "")")
    }

    @Test func glusterdStopsOnlyAfterItIsSuspendedOnAllNodes() async throws {
        try await TemporaryFolder.with { path in
            let nodes = try await begun(3, path)
            try await step(nodes).start()
            #expect(
                nodes.orders.withLock { $0.filter { $0 != .hold } } == [
                    .stay, .keepBricks, .query, .end, .replace,
                ])
        }
    }

    @Test func glusterdKeepsRunningIfOneNodeCannotSuspendIt() async throws {
        try await TemporaryFolder.with { path in
            let nodes = try await begun(3, path, restless: [PeerID(high: 0, low: 2)])
            await expectRefusal("cannot suspend glusterd on h2") {
                try await step(nodes).start()
            }
            #expect(!nodes.orders.withLock { $0.contains(.end) })
        }
    }

    @Test func nothingStartsIfAVolumeCannotBeImported() async throws {
        try await TemporaryFolder.with { path in
            let nodes = try GlusterdNodes(2, in: path)
            try nodes.useRDMA()
            await expectRefusal("nothing was changed: volume gv0: ") {
                try await step(nodes).begin()
            }
            #expect(nodes.orders.withLock { $0.isEmpty })
        }
    }

    @Test func volumesAreReleasedWhenTheLastNodeRollsBack() async throws {
        try await TemporaryFolder.with { path in
            let nodes = try await begun(3, path)
            for node in ["h1", "h2"] { try await step(nodes, node).start() }
            await expectRefusal("still manages") { try await step(nodes).finish() }
            try await step(nodes, "h1").back(for: call)
            #expect(try await nodes.volumes().count == 1)
            try await step(nodes, "h2").back(for: call)
            #expect(try await nodes.volumes().isEmpty)
            #expect(
                try await nodes.peers().values.allSatisfy {
                    !$0.isImporting && !$0.isUnderGlusterd
                })
        }
    }

    @Test func aLateChangeInGlusterdStopsTheImport() async throws {
        try await TemporaryFolder.with { path in
            let nodes = try await begun(2, path)
            for index in 0..<2 { try nodes.change("32MB", to: "64MB", in: "vols/gv0/info", index) }
            await expectRefusal("volume gv0 was changed in glusterd") {
                try await step(nodes, "h1").start()
            }
        }
    }

    @Test func aChangeInGD2BlocksRollback() async throws {
        try await TemporaryFolder.with { path in
            let nodes = try await begun(2, path)
            try await step(nodes).start()
            nodes.adopted.withLock { $0[0].topology.bricks[0].index = 7 }
            await expectRefusal("volume gv0 has changed since the import") {
                try await step(nodes, "h1").back(for: call)
            }
        }
    }

    @Test func twoNodesWithServerQuorumMoveTogether() async throws {
        try await TemporaryFolder.with { path in
            let nodes = try GlusterdNodes(2, in: path)
            nodes.running.withLock { $0 = [PeerID(high: 0, low: 2)] }
            for index in 0..<2 {
                try nodes.change(
                    "performance.cache-size=32MB", to: "cluster.server-quorum-type=server",
                    in: "vols/gv0/info", index)
            }
            await expectRefusal("h2 would lose server quorum") {
                try await step(nodes, "h1").begin()
            }
            nodes.failingQuestion.withLock { $0 = GlusterdCalls.connected.name }
            await expectRefusal("cannot check the server quorum") {
                try await step(nodes, "h1").begin()
            }
            try await step(nodes).begin()
        }
    }
}
