import Feature
import GlusterModel
import Testing

@testable import FeatureControl

@Suite struct DeviceTrashTests {
    /// Bricks 0, 1 and 2 entered the trash at 0, 100 and 200 s. Brick 2 is on another device.
    @Test(
        arguments: [
            (999, 89, []), (1_000, 0, [0]), (1_200, 0, [0, 1, 2]), (300, 90, [0]),
            (300, 99, [0]),
        ] as [(Int64, Int, [UInt64])])
    func bricksArePurgedWhenTheyExpireOrTheirDeviceFills(now: Int64, percent: Int, due: [UInt64])
        throws
    {
        let trash = try (0..<3).map { number in
            var brick = Brick(
                id: BrickID(high: 0, low: UInt64(number)), peer: PeerID(high: 0, low: 1),
                path: try BrickPath(validating: "/b\(number)"), index: number)
            brick.space = BrickSpace(
                device: number < 2 ? "/a" : "/b", provisioner: "loop", bytes: 1)
            return FormerVolume.TrashedBrick(brick, since: Int64(number * 100))
        }
        let policy = TrashPolicy(keepSeconds: 1_000)
        let found = TrashSweeper.due(trash, keeping: policy, now: now) { $0 == "/a" ? percent : 0 }
        #expect(found.map(\.low).sorted() == due)
    }

    @Test func anEmptyTrashIsRarelyCheckedWhileTheStoreIsUnchanged() {
        var schedule = TrashSweeper.Schedule()
        let idle = (0..<50).filter { _ in schedule.begin(at: 7) }
        #expect(idle == [0, 1, 2, 3, 40])
        let afterChange = (0..<9).filter { _ in schedule.begin(at: 8) }
        #expect(afterChange == [0, 1, 2, 3])
        schedule.foundBricks()
        let withBricks = schedule.begin(at: 8)
        #expect(withBricks)
    }
}
