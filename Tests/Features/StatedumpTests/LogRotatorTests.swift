import Feature
import FoundationEssentials
import GlusterModel
import NodeTesting
import TemporaryFolder
import Testing

@testable import FeatureModel
@testable import FeatureNode

@Suite struct LogRotatorTests {
    /// A fake node whose bricks share one process, which reopens its log when it is reloaded.
    private struct Node: QuietNode {
        var log: String
        let peer = PeerID(high: 0, low: 1)
        func processes(of volume: Volume) async -> [NodeProcess] {
            volume.topology.bricks.map {
                NodeProcess(role: .brick($0.path), pid: 7, age: .zero, waits: [:])
            }
        }
        func reload(_ process: NodeProcess, of volume: Volume) async {
            try? Data("new".utf8).write(to: URL(filePath: log))
        }
    }

    private static func volume() throws -> Volume {
        let bricks = try (0..<2).map { index in
            Brick(
                id: BrickID(high: 0, low: UInt64(index)), peer: PeerID(high: 0, low: 1),
                path: try BrickPath(validating: "/b\(index)"), index: index)
        }
        let head = VolumeHead(
            id: VolumeID(high: 0, low: 1), name: try VolumeName(validating: "gv0"), state: .started,
            generation: 1, bricksCount: 2, digest: "")
        return Volume(
            head: head, topology: Topology(layout: .distribute, bricks: bricks), options: [:])
    }

    @Test func repeatedRequestKeepsTheOldLog() async throws {
        try await TemporaryFolder.with { directory in
            let log = "\(directory)/b.log"
            try Data("old".utf8).write(to: URL(filePath: log))
            let volume = try Self.volume()
            let request = LogRotation(volume: volume.id, brick: nil, unixSeconds: 17)
            let renamed = LogRotation.Outcome.renamed(path: "\(log).17")
            for _ in 0..<2 {
                let outcomes = await LogRotator.rotate(request, volume, Node(log: log)) { _ in log }
                #expect(outcomes == ["/b0": renamed, "/b1": renamed])
            }
            #expect(try Data(contentsOf: URL(filePath: "\(log).17")) == Data("old".utf8))
            #expect(try Data(contentsOf: URL(filePath: log)) == Data("new".utf8))
        }
    }
}
