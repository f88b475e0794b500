import BrickFormat
import Feature
import FeatureAPI
import FoundationEssentials
import GD2Error
import GlusterModel
import Synchronization
import TemporaryFolder
import Testing

@testable import FeatureControl

@Suite struct ImportVolumesTests {
    private let call = RouteCall(caller: "test", parameters: [:])

    @Test func volumeKeepsItsIdentity() async throws {
        try await TemporaryFolder.with { path in
            let nodes = try GlusterdNodes(3, in: path, refused: ["performance.cache-size": "no"])
            let answer = try await ImportVolumesRoute.route.answer(
                ImportVolumesReq(volumes: ["gv0"]), call, nodes)
            var result = ImportResult(name: "gv0")
            result.started = true
            #expect(answer as? [ImportResult] == [result])
            let volume = try #require(nodes.adopted.withLock { $0.first })
            #expect("\(volume.id)" == "bb3bce05-7366-4b9d-a0b4-a4f32f5b6511")
            #expect(volume.topology.bricks.map(\.index) == [0, 1, 2])
            #expect(volume.topology.bricks.map(\.peer.low) == [1, 2, 3])
            #expect(volume.head.state == .started)
            #expect(
                volume.head.credentials == TrustedCredentials(username: "u", password: "p"))
            #expect(volume.options.isEmpty)
        }
    }

    @Test func nothingIsImportedWhileTwoNodesShareAnID() async throws {
        try await TemporaryFolder.with { path in
            let nodes = try GlusterdNodes(3, in: path)
            try nodes.write("UUID=\(GlusterdNodes.id(1))\n", "glusterd.info", 1)
            let error = await #expect(throws: GD2Error.self) {
                _ = try await ImportVolumesRoute.route.answer(
                    ImportVolumesReq(volumes: ["gv0"]), call, nodes)
            }
            #expect(error?.message.contains("same UUID in glusterd.info as h1") == true)
        }
    }

    @Test func importsClusterOptionsAndGroupsOnce() async throws {
        try await TemporaryFolder.with { path in
            let nodes = try GlusterdNodes(2, in: path)
            try FileManager.default.createDirectory(
                atPath: path + "/h2/groups", withIntermediateDirectories: true)
            try nodes.write("a=1\nunknown=1\nglobal-option-version=2\n", "options", 0)
            for name in ["mine", "virt"] { try nodes.write("#c=3\nb=2\n", "groups/" + name, 1) }
            for _ in 1...2 {
                _ = try await ImportVolumesRoute.route.answer(
                    ImportVolumesReq(volumes: ["gv0"]), call, nodes)
            }
            #expect(nodes.settingsAdded.withLock { $0 } == ["all a=1", "mine b=2"])
        }
    }

    @Test func importsQuota() async throws {
        try await TemporaryFolder.with { path in
            let nodes = try GlusterdNodes(3, in: path)
            try nodes.enableQuota(7)
            for _ in 1...2 {
                _ = try await ImportVolumesRoute.route.answer(
                    ImportVolumesReq(volumes: ["gv0"]), call, nodes)
                let volume = try #require(nodes.adopted.withLock { $0.first })
                #expect(volume.options["features.quota"] == "on" && volume.quotaVersion == 3)
                let limits = try await nodes.records(QuotaLimits.self, "quota", of: volume)
                let gfid = "00000000-0000-0000-0000-000000000007"
                #expect(limits == [gfid: QuotaLimits(path: "/v3")])
                // Simulate an interrupted import.
                nodes.records.withLock { $0 = [:] }
            }
        }
    }

    @Test(arguments: [true, false]) func aSessionIsImportedOnlyWithItsKey(hasKey: Bool) async throws
    {
        try await TemporaryFolder.with { path in
            let nodes = try GlusterdNodes(2, in: path)
            if hasKey { try nodes.addSessionKey() }
            for index in 0..<2 {
                try nodes.change(
                    "status=1", to: "status=1\nsecondary1=x:ssh://h9::gv1:y", in: "vols/gv0/info",
                    index)
            }
            let answer = try await ImportVolumesRoute.route.answer(
                ImportVolumesReq(volumes: ["gv0"]), call, nodes)
            let result = try #require((answer as? [ImportResult])?.first)
            #expect(result.message?.contains("secret.pem is missing") == (hasKey ? nil : true))
            #expect(nodes.events.withLock { $0 } == (hasKey ? ["georep.created"] : []))
        }
    }

    @Test func aVolumeThatIsNotReadyIsNotImported() async throws {
        try await TemporaryFolder.with { path in
            let nodes = try GlusterdNodes(2, in: path)
            try nodes.useRDMA()
            let answer = try await ImportVolumesRoute.route.answer(
                ImportVolumesReq(volumes: ["gv0"]), call, nodes)
            let result = try #require((answer as? [ImportResult])?.first)
            let expected = "cannot import volume gv0: the volume uses the RDMA transport"
            #expect(result.message?.hasPrefix(expected) == true)
            #expect(nodes.adopted.withLock { $0.isEmpty })
        }
    }

    @Test(arguments: [[], ["nope"], Array(repeating: "gv0", count: 17)])
    func rejectsInvalidVolumeLists(names: [String]) async throws {
        try await TemporaryFolder.with { path in
            let nodes = try GlusterdNodes(1, in: path)
            await #expect(throws: GD2Error.self) {
                _ = try await ImportVolumesRoute.route.answer(
                    ImportVolumesReq(volumes: names), call, nodes)
            }
        }
    }

    @Test(arguments: [true, false], [true, false])
    func allBricksOfANodeKeepOneNodeID(isRunning: Bool, isServing: Bool) async throws {
        try await TemporaryFolder.with { path in
            let nodes = try GlusterdNodes(2, in: path)
            if isServing {
                var other = try #require(await ClusterCheck(nodes).volumes(["gv0"]).first?.volume)
                other.head.name = try VolumeName(validating: "other")
                nodes.adopted.withLock { $0 = [other] }
            }
            let brick = try BrickPath(validating: "/b")
            nodes.runningBricks.withLock { $0 = isRunning ? [brick] : [] }
            let answer = try await ImportVolumesRoute.route.answer(
                ImportVolumesReq(volumes: ["gv0"]), call, nodes)
            let result = try #require((answer as? [ImportResult])?.first)
            #expect(
                result.message?.contains("h1:/b is still running")
                    == (isRunning && isServing ? true : nil))
            let ids = try await nodes.peers().values.compactMap(\.glusterdID?.description)
            #expect(ids.sorted() == (isRunning && !isServing ? [1, 2].map(GlusterdNodes.id) : []))
        }
    }
}
