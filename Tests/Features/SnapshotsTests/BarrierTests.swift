import Feature
import FeatureModel
import GD2Error
import GlusterModel
import NodeTesting
import Synchronization
import Testing
import Transaction

@testable import FeatureControl
@testable import FeatureNode

/// A fake node whose brick barriers behave as they do in GlusterFS.
private final class BarrierNode: QuietNode {
    let known: Volume
    let raised: Mutex<Set<Int>>

    init(_ volume: Volume, raised: Set<Int>) {
        known = volume
        self.raised = Mutex(raised)
    }

    func volume(_ id: VolumeID) async -> Volume? { known }

    func callBrick(
        _ brick: Brick, of volume: Volume, operation: UInt32, input: [String: String]
    ) async throws(GD2Error) -> [String: String] {
        let isDone = raised.withLock { raised in
            input["barrier"] == "enable"
                ? raised.insert(brick.index).inserted : raised.remove(brick.index) != nil
        }
        guard isDone else { throw GD2Error(.conflict, "Failed to reconfigure barrier.") }
        return [:]
    }
}

struct BarrierTests {
    private func step(_ name: StepName, _ volume: Volume) throws -> Step {
        let input = SnapshotStep(snapshot: VolumeID(high: 0, low: 9))
        return try #require(try Step.each(name, volume, input).first)
    }

    @Test func enablingAnActiveBarrierSucceeds() async throws {
        let volume = try SnapshotVolumes().current.volume
        let node = BarrierNode(volume, raised: [0])
        try await BarrierOn().run(step(.barrierOn, volume), on: node)
        #expect(node.raised.withLock { $0 } == [0])
        try await BarrierOff().run(step(.barrierOff, volume), on: node)
        #expect(node.raised.withLock { $0 } == [])
    }

    @Test func anExpiredBarrierFailsTheSnapshot() async throws {
        let volume = try SnapshotVolumes().current.volume
        let node = BarrierNode(volume, raised: [])
        await #expect(throws: GD2Error.self) {
            try await BarrierOff().run(step(.barrierOff, volume), on: node)
        }
        try await BarrierOn().undo(step(.barrierOn, volume), on: node)
    }

    @Test func aStoppedVolumeHasNoBarrier() async throws {
        let call = RouteCall(caller: "test", parameters: ["volume": "gv0"])
        for route in BarrierRoutes.all {
            let error = await #expect(throws: GD2Error.self) {
                _ = try await route.answer((), call, SnapshotVolumes(.stopped))
            }
            #expect(error?.message.contains("is not started") == true)
        }
    }
}
