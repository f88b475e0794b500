import Feature
import GD2Error
import GlusterModel
import NodeTesting
import Synchronization
import Testing

@testable import FeatureNode

@Suite struct ConcurrentRemovalTests {
    /// A node whose programs succeed, and that records how many run at the same time.
    private final class Node: QuietNode {
        let counts = Mutex((running: 0, most: 0))

        func runOutside(_ program: String, _ arguments: [String], within deadline: Duration)
            async throws(GD2Error) -> ClientRun
        {
            counts.withLock { counts in
                counts.running += 1
                counts.most = max(counts.most, counts.running)
            }
            for _ in 0..<50 { await Task.yield() }
            counts.withLock { $0.running -= 1 }
            return ClientRun(status: 0, output: "")
        }
    }

    @Test(arguments: ["lvm", "loop"])
    func removalsOfOneBrickDoNotOverlap(provisioner: String) async throws {
        var brick = Brick(
            id: BrickID(high: 1, low: 1), peer: DeviceSite.id(1),
            path: try BrickPath(validating: "/d1/brick-1/brick"), index: 0)
        brick.space = BrickSpace(device: "/d1", provisioner: provisioner, bytes: gib)
        let (storage, node) = (DeviceStorage(), Node())
        try await withThrowingTaskGroup(of: Void.self) { [brick] group in
            for _ in 1...4 { group.addTask { try await storage.remove(brick, on: node) } }
            try await group.waitForAll()
        }
        #expect(node.counts.withLock { $0.most } == 1)
    }
}
