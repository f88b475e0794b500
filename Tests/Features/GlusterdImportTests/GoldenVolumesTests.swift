import FoundationEssentials
import GlusterModel
import TemporaryFolder
import Testing

@testable import FeatureControl
@testable import FeatureModel
@testable import FeatureNode

/// Uses volume files written by a real glusterd 10.3.
@Suite struct GoldenVolumesTests {
    private static let golden =
        #filePath.split(separator: "/").dropLast(3).reduce("") { $0 + "/" + $1 }
        + "/Shared/Cores/VolgenTests/Golden"

    @Test func volumesOfAllLayoutsAreRead() throws {
        var layouts: [String: String] = [:]
        try TemporaryFolder.with { path in
            try FileManager.default.createSymbolicLink(
                atPath: "\(path)/vols", withDestinationPath: Self.golden)
            let directory = GlusterdDirectory(path: path)
            // Snapshot volumes cannot be converted to gd2 volumes.
            let snapshots: Set = ["snapshot-s1", "snapshot-s2"]
            for name in try directory.names(in: "vols") where !snapshots.contains(name) {
                let record = try LegacyVolume(name, in: directory)
                #expect(record.values["password"] == nil)
                var peers: [String: PeerID] = [:]
                for brick in record.bricks { peers[brick.node] = PeerID(brick.node) }
                let volume = try ConvertedVolume(name, record, peers: peers).volume
                #expect(volume.topology.bricks.count == record.number("count"), "\(name)")
                #expect("\(volume.id)" == record.values["volume-id"])
                layouts[name] = volume.topology.layoutArguments
            }
        }
        #expect(layouts.count > 60)
        #expect(layouts["dist3"] == "distribute")
        #expect(layouts["distrep2x3"] == "replica 3")
        #expect(layouts["distarb"] == "replica 2 arbiter 1")
        #expect(layouts["distta"] == "replica 2 thin-arbiter 1")
        #expect(layouts["distdisp"] == "disperse 3 redundancy 1")
    }
}
