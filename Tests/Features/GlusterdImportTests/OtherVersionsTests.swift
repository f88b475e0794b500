import Feature
import FeatureAPI
import FoundationEssentials
import GlusterModel
import RESTAPI
import Synchronization
import TemporaryFolder
import Testing

@testable import FeatureControl
@testable import FeatureModel
@testable import FeatureNode

/// Covers files written by glusterd versions older or newer than 10.
@Suite struct OtherVersionsTests {
    private static let snapshotVolume = "24e40000000040008000000000000000"

    private func check(_ nodes: GlusterdNodes) async throws -> ClusterCheck.Found {
        try #require(await ClusterCheck(nodes).volumes(["gv0"]).first)
    }

    private func addSnapshot(to nodes: GlusterdNodes, plugin: String, origin: String) throws {
        let place = "snaps/s1/\(Self.snapshotVolume)"
        for (index, directory) in nodes.directories.enumerated() {
            try FileManager.default.createDirectory(
                atPath: "\(directory.path)/\(place)/bricks", withIntermediateDirectories: true)
            let info = [
                "type=2", "sub_count=2", "volume-id=24e40000-0000-4000-8000-000000000000",
                "parent_volname=gv0", "snap_plugin=\(plugin)", "brick-0=1", "brick-1=2",
            ]
            try nodes.write(info.joined(separator: "\n"), place + "/info", index)
            for number in 1...2 {
                let brick = [
                    "uuid=\(GlusterdNodes.id(number))", "hostname=h\(number)",
                    "path=/run/gluster/snaps/x/brick\(number)/b", "origin_path=\(origin)",
                    "brick-id=gv0-client-\(number * 2)",
                ]
                try nodes.write(brick.joined(separator: "\n"), "\(place)/bricks/\(number)", index)
            }
        }
    }

    @Test func oldFilesGetGlusterdDefaults() async throws {
        try await TemporaryFolder.with { path in
            let nodes = try GlusterdNodes(2, in: path)
            for index in 0..<2 {
                try nodes.change("replica_count=2\n", to: "", in: "vols/gv0/info", index)
                for brick in 1...2 {
                    try nodes.write(
                        "hostname=H\(brick)\npath=/b\n", "vols/gv0/bricks/h\(brick):-b", index)
                }
            }
            let topology = try #require(await check(nodes).volume).topology
            #expect(topology.layout == .replicate(copies: 2, arbiter: false))
            #expect(topology.bricks.map(\.index) == [0, 1])
            #expect(topology.bricks.map(\.peer.low) == [1, 2])
        }
    }

    @Test func snapshotDevicesAreDerivedFromTheOrigin() async throws {
        try await TemporaryFolder.with { path in
            let nodes = try GlusterdNodes(2, in: path)
            try addSnapshot(to: nodes, plugin: "LVM", origin: "/b")
            let volume = try #require(await check(nodes).volume)
            let converted = try await ConvertedLegacy(
                of: volume, holders: ["h1"], ClusterCheck(nodes))
            let name = Self.snapshotVolume
            #expect(
                converted.legacy.snapshots.map(\.devices) == [
                    [2: "/dev/vg1/\(name)_0", 4: "/dev/vg2/\(name)_1"]
                ])
            nodes.failingQuestion.withLock { $0 = GlusterdCalls.volumeGroups.name }
            #expect(try await check(nodes).info.ready == false)
        }
    }

    @Test(arguments: [("ZFS", "/b"), ("LVM", "/gone")])
    func reportsSnapshotsThatCannotBeImported(plugin: String, origin: String) async throws {
        try await TemporaryFolder.with { path in
            let nodes = try GlusterdNodes(2, in: path)
            try addSnapshot(to: nodes, plugin: plugin, origin: origin)
            let finding = try await check(nodes).findings.first { $0.code == "SNAPSHOTS_LEFT" }
            #expect(finding?.why.contains("s1 (") == true)
        }
    }

    @Test(arguments: [
        ("feature.simple-quota-pass-through", "false", false), ("auth.allow", "a b", false),
        ("feature.simple-quota-pass-through", "true", true), ("features.cloudsync", "on", false),
        ("features.encryption", "OFF", true), ("cluster.readdir-failover", "on", true),
    ])
    func droppingAProtectionIsAnError(key: String, value: String, isReady: Bool) async throws {
        try await TemporaryFolder.with { path in
            let nodes = try GlusterdNodes(2, in: path, refused: [key: "refused"])
            for index in 0..<2 {
                try nodes.change(
                    "performance.cache-size=32MB", to: "\(key)=\(value)", in: "vols/gv0/info", index
                )
            }
            #expect(try await check(nodes).info.ready == isReady)
        }
    }
}
