import Feature
import FeatureAPI
import FoundationEssentials
import GD2Error
import GlusterModel
import RESTAPI
import TemporaryFolder
import Testing

@testable import FeatureControl
@testable import FeatureNode

@Suite struct ImportCheckTests {
    /// Runs the import check on `count` nodes after `change` has modified their files.
    private func check(
        _ count: Int = 3, present: Volume? = nil, refused: [String: String] = [:],
        _ change: (GlusterdNodes) throws -> Void = { _ in }
    ) async throws -> ImportCheck {
        try await TemporaryFolder.with { path in
            let nodes = try GlusterdNodes(count, in: path, present: present, refused: refused)
            try change(nodes)
            let answer = try await ImportCheckRoute.route.answer(
                (), RouteCall(caller: "test", parameters: [:]), nodes)
            return try #require(answer as? ImportCheck)
        }
    }

    private func codes(_ check: ImportCheck) -> [String] { check.findings.map(\.code) }

    @Test func volumeThatAllNodesAgreeOnIsReady() async throws {
        let found = try await check()
        #expect(codes(found).isEmpty)
        #expect(found.nodes.map(\.glusterdID) == (1...3).map { GlusterdNodes.id($0) })
        let volume = try #require(found.volumes.first)
        #expect(volume.ready)
        #expect(volume.layout == "replica 3")
        #expect(volume.state == "started")
        #expect(volume.bricks == 3)
        #expect(volume.options == 1)
        #expect(volume.keep == ["h1", "h2", "h3"])
    }

    @Test func theMajorityConfigurationIsKept() async throws {
        let found = try await check {
            try $0.change("32MB", to: "64MB", in: "vols/gv0/info", 0)
        }
        #expect(codes(found) == ["COPIES_DIFFER"])
        let finding = try #require(found.findings.first { $0.code == "COPIES_DIFFER" })
        #expect(
            finding.why.hasPrefix(
                "the volume's configuration differs between h1 and h2, h3 (performance.cache-size)")
        )
        #expect(found.volumes.first?.keep == ["h2", "h3"])
        #expect(found.volumes.first?.ready == true)
    }

    /// The wrong configuration could list bricks that were replaced.
    @Test func aTieBetweenConfigurationsIsAnError() async throws {
        let found = try await check(2) {
            try $0.change("brick-1=h2:-b", to: "brick-1=h1:-b", in: "vols/gv0/info", 1)
        }
        #expect(codes(found).contains("COPIES_DIFFER"))
        let finding = try #require(found.findings.first { $0.code == "COPIES_DIFFER" })
        #expect(finding.severity == "error")
        #expect(finding.why.contains("and h1 (brick list)"))
        #expect(found.volumes.first?.ready == false)
    }

    @Test func theNewestConfigurationIsKept() async throws {
        let found = try await check {
            try $0.change("version=4", to: "version=5", in: "vols/gv0/info", 2)
        }
        #expect(codes(found) == ["COPY_OLD"])
        #expect(found.volumes.first?.keep == ["h3"])
    }

    @Test func anEmptyConfigurationIsNotKept() async throws {
        let found = try await check { try $0.write("", "vols/gv0/info", 0) }
        #expect(codes(found) == ["COPY_OLD"])
        #expect(found.volumes.first?.keep == ["h2", "h3"])
    }

    @Test(arguments: [
        ("status=1", "status=2\nslave1=x:ssh://h9::gv1:y", "GEO_REPLICATION"),
        ("transport-type=0", "transport-type=1", "RDMA"),
        ("type=2\n", "type=3\n", "NOT_POSSIBLE"),
    ])
    func unsupportedFeaturesBlockTheImport(old: String, new: String, code: String) async throws {
        let found = try await check { nodes in
            try nodes.addSessionKey()
            for index in 0..<3 { try nodes.change(old, to: new, in: "vols/gv0/info", index) }
        }
        #expect(codes(found) == [code])
        #expect(found.volumes.first?.ready == false)
    }

    @Test func aRebalanceOnAnyNodeBlocksTheImport() async throws {
        let found = try await check { try $0.write("status=1\n", "vols/gv0/node_state.info", 1) }
        #expect(codes(found) == ["FILES_MOVING"])
    }

    @Test func reportsNodesThatAreMissingFromGD2() async throws {
        let found = try await check {
            try $0.write("uuid=\(GlusterdNodes.id(7))\nstate=3\nhostname1=h7\n", "peers/x", 0)
        }
        #expect(codes(found) == ["NODE_MISSING"])
        #expect(found.findings.first { $0.code == "NODE_MISSING" }?.name == "h7")
    }

    /// Only glusterd mounts the bricks of a restored snapshot, each time it starts.
    @Test func aRestoredSnapshotBlocksTheImport() async throws {
        let found = try await check { nodes in
            for index in 0..<3 {
                try nodes.change(
                    "path=/b", to: "path=/run/gluster/snaps/x/brick1/b",
                    in: "vols/gv0/bricks/h2:-b", index)
            }
        }
        #expect(codes(found) == ["NOT_POSSIBLE"])
    }

    @Test func reportsRejectedPeers() async throws {
        let found = try await check {
            try $0.change("state=3", to: "state=6", in: "peers/\(GlusterdNodes.id(2))", 0)
        }
        #expect(codes(found) == ["PEER_REJECTED"])
    }

    @Test func reportsOptionsThatAreNotImported() async throws {
        let found = try await check(refused: ["performance.cache-size": "why not"])
        #expect(codes(found) == ["OPTIONS_LEFT"])
        #expect(found.findings.last?.why.hasSuffix("why not") == true)
        #expect(found.volumes.first?.ready == true)
    }

    @Test func reportsAVolumeNameConflict() async throws {
        let head = VolumeHead(
            id: VolumeID(high: 0, low: 1), name: try VolumeName(validating: "gv0"), state: .started,
            generation: 1, bricksCount: 0, digest: "")
        let present = Volume(
            head: head, topology: Topology(layout: .distribute, bricks: []), options: [:])
        #expect(codes(try await check(present: present)) == ["NAME_TAKEN"])
    }

    @Test func nodesWithoutGlusterdHaveNothingToImport() async throws {
        let found = try await check { nodes in
            for index in 0..<3 { try nodes.write("", "glusterd.info", index) }
        }
        #expect(found.findings.isEmpty)
        #expect(found.volumes.isEmpty)
    }

    @Test func snapshotsAreCounted() async throws {
        let found = try await check { nodes in
            try FileManager.default.createDirectory(
                atPath: nodes.directories[0].path + "/snaps/s1/abc",
                withIntermediateDirectories: true)
            try nodes.write("status=2\n", "snaps/s1/info", 0)
            try nodes.write("parent_volname=gv0\n", "snaps/s1/abc/info", 0)
        }
        // This snapshot has no ID and no bricks.
        #expect(codes(found) == ["SNAPSHOTS_INACTIVE", "SNAPSHOTS_LEFT"])
    }

    @Test func disabledBitrotCausesNoWarning() async throws {
        let found = try await check(2, refused: ["features.scrub": "invalid value"]) { nodes in
            for index in 0..<2 {
                try nodes.change(
                    "performance.cache-size=32MB", to: "features.scrub=Inactive",
                    in: "vols/gv0/info", index)
            }
        }
        #expect(codes(found).isEmpty)
    }

    @Test func aVolumeWithoutATypeIsNotImportedAsDistributed() async throws {
        let found = try await check(2) { nodes in
            for index in 0..<2 { try nodes.change("type=2", to: "", in: "vols/gv0/info", index) }
        }
        #expect(codes(found) == ["NOT_POSSIBLE"])
    }

    @Test func anUnreadableDirectoryIsNotTreatedAsEmpty() async throws {
        let found = try await check { nodes in
            let loop = nodes.directories[0].path + "/snaps"
            try FileManager.default.createSymbolicLink(atPath: loop, withDestinationPath: loop)
        }
        #expect(codes(found).contains(ImportCode.nodeUnreachable.rawValue))
    }
}
