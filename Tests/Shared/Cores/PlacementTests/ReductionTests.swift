import GlusterModel
import Placement
import Testing

@Suite struct ReductionTests {
    private static func topology(_ layout: SubvolumeLayout, sets: Int) throws -> Topology {
        let size = layout.bricksCount
        let hasArbiter = if case .replicate(_, let arbiter) = layout { arbiter } else { false }
        return Topology(
            layout: layout,
            bricks: try (0..<size * sets).map { index in
                Brick(
                    id: BrickID(high: 0, low: UInt64(index)), peer: PeerID(high: 0, low: 1),
                    path: try BrickPath(validating: "/b\(index)"), index: index,
                    isArbiter: hasArbiter && index % size == size - 1)
            })
    }

    private static func reduce(
        _ layout: SubvolumeLayout, sets: Int, without indices: [Int], size: Int? = nil
    ) throws -> Reduction {
        let old = try topology(layout, sets: sets)
        return try Reduction(of: old, without: indices.map { old.bricks[$0] }, size: size)
    }

    @Test func removingASetKeepsTheOtherIndices() throws {
        let done = try Self.reduce(
            .replicate(copies: 3, arbiter: false), sets: 3, without: [4, 3, 5])
        #expect(done.topology.bricks.map(\.index) == [0, 1, 2, 6, 7, 8])
        #expect(done.topology.layout == .replicate(copies: 3, arbiter: false))
        #expect(!done.hasFewerCopies && done.removed.count == 3)
    }

    @Test func reducesTheReplicaCountOfEachSet() throws {
        let two = try Self.reduce(
            .replicate(copies: 3, arbiter: false), sets: 2, without: [1, 3], size: 2)
        #expect(two.topology.bricks.map(\.index) == [0, 2, 4, 5])
        #expect(two.topology.layout == .replicate(copies: 2, arbiter: false) && two.hasFewerCopies)
        let noArbiter = try Self.reduce(
            .replicate(copies: 2, arbiter: true), sets: 2, without: [2, 5], size: 2)
        #expect(noArbiter.topology.layout == .replicate(copies: 2, arbiter: false))
        let one = try Self.reduce(
            .replicate(copies: 2, arbiter: false), sets: 2, without: [0, 3], size: 1)
        #expect(one.topology.layout == .distribute && one.topology.bricks.map(\.index) == [1, 2])
    }

    @Test(
        arguments: [
            (SubvolumeLayout.distribute, 2, [], nil, ReductionError.noBricks),
            (.distribute, 2, [0, 1], nil, .allBricks),
            (
                .replicate(copies: 3, arbiter: false), 2, [3, 4], nil,
                .partOfSet(1, 2, of: 3, isReplicated: true)
            ),
            (.disperse(bricks: 3, redundancy: 1), 2, [3], 2, .noCopies),
            (.replicate(copies: 3, arbiter: false), 2, [3, 4, 5], 4, .copies(4, present: 3)),
            (.replicate(copies: 3, arbiter: false), 2, [0], 2, .unequal(1, 0, needed: 1)),
            (.replicate(copies: 2, arbiter: true), 1, [0], 2, .arbiterStays),
            (.replicate(copies: 2, arbiter: true), 1, [0, 1], 1, .arbiterStays),
        ] as [(SubvolumeLayout, Int, [Int], Int?, ReductionError)])
    func whatWouldHarmIsRefused(
        layout: SubvolumeLayout, sets: Int, without: [Int], size: Int?, error: ReductionError
    ) throws {
        #expect(throws: error) {
            try Self.reduce(layout, sets: sets, without: without, size: size)
        }
    }
}
