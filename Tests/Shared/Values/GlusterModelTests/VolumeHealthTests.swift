import GlusterModel
import Seeded
import Testing

@Suite struct VolumeHealthTests {
    private static let replica3 = SubvolumeLayout.replicate(copies: 3, arbiter: false)
    private static let replica2 = SubvolumeLayout.replicate(copies: 2, arbiter: false)
    private static let arbiter = SubvolumeLayout.replicate(copies: 3, arbiter: true)
    private static let disperse = SubvolumeLayout.disperse(bricks: 6, redundancy: 2)

    private static func volume(_ layout: SubvolumeLayout, on nodes: [UInt64], quorum: String? = nil)
        throws -> Volume
    {
        let bricks = try nodes.enumerated().map { index, node in
            Brick(
                id: BrickID(high: 0, low: UInt64(index)), peer: PeerID(high: 0, low: node),
                path: try BrickPath(validating: "/b\(index)"), index: index,
                isArbiter: layout == arbiter && index % 3 == 2)
        }
        let head = VolumeHead(
            id: VolumeID(high: 0, low: 1), name: try VolumeName(validating: "gv0"), state: .started,
            generation: 1, bricksCount: bricks.count, digest: "")
        return Volume(
            head: head, topology: Topology(layout: layout, bricks: bricks),
            options: quorum.map { ["cluster.quorum-type": $0] } ?? [:])
    }

    /// Each letter of `states` is one brick: current, healing or down.
    @Test(
        arguments: [
            (.distribute, [1, 2], "cc", .healthy, 0), (.distribute, [1, 2], "cd", .unavailable, 0),
            (replica3, [1, 2, 3], "ccc", .healthy, 1), (replica3, [1, 2, 3], "ccd", .degraded, 0),
            (replica3, [1, 2, 3], "cdd", .unavailable, 0),
            (replica3, [1, 1, 2], "ccc", .healthy, 0),
            (replica3, [1, 2, 3], "chh", .degraded, 0),
            (replica3, [1, 2, 3], "dhh", .unavailable, 0),
            (replica3, [1, 2, 3, 4, 5, 6], "cccdcc", .degraded, 0),
            (replica2, [1, 2], "cc", .healthy, 1), (replica2, [1, 2], "dc", .degraded, 0),
            (arbiter, [1, 2, 3], "ccc", .healthy, 1), (arbiter, [1, 2, 3], "dhc", .unavailable, 0),
            (disperse, [1, 2, 3, 4, 5, 6], "cccccc", .healthy, 2),
            (disperse, [1, 1, 2, 2, 3, 3], "cccccc", .healthy, 1),
            (disperse, [1, 2, 3, 4, 5, 6], "ccccdh", .degraded, 0),
            (disperse, [1, 2, 3, 4, 5, 6], "cccddh", .unavailable, 0),
        ] as [(SubvolumeLayout, [UInt64], String, VolumeHealth.State, Int)])
    func followsTheLayout(
        layout: SubvolumeLayout, nodes: [UInt64], states: String, state: VolumeHealth.State,
        tolerated: Int
    ) throws {
        let letters = Array(states)
        let health = VolumeHealth(of: try Self.volume(layout, on: nodes)) {
            letters[$0.index] == "c" ? .current : letters[$0.index] == "h" ? .healing : .down
        }
        #expect(health.state == state)
        #expect(health.toleratedFailures == tolerated)
    }

    @Test func halfOfTheBricksAreAQuorumOnlyWithTheFirst() throws {
        let volume = try Self.volume(Self.replica2, on: [1, 2], quorum: "auto")
        #expect(VolumeHealth(of: volume) { _ in .current }.toleratedFailures == 0)
        #expect(VolumeHealth(of: volume) { $0.index == 1 ? .down : .current }.state == .degraded)
        #expect(VolumeHealth(of: volume) { $0.index == 0 ? .down : .current }.state == .unavailable)
    }

    /// Compares the shortcut with a trial of every combination of nodes.
    @Test func toleratedFailuresAreTheWorstCase() throws {
        var random = SplitMix(seed: 1)
        let layouts = [
            Self.replica2, Self.replica3, Self.arbiter, Self.disperse,
            .replicate(copies: 4, arbiter: false),
        ]
        for round in 0..<500 {
            let layout = layouts[round % layouts.count]
            let nodes = (0..<layout.bricksCount).map { _ in UInt64.random(in: 0..<5, using: &random)
            }
            let states = nodes.map { _ -> VolumeHealth.BrickState in
                [.down, .healing, .current, .current, .current, .current].randomElement(
                    using: &random) ?? .current
            }
            let volume = try Self.volume(layout, on: nodes, quorum: round % 2 == 0 ? "auto" : nil)
            let fatal = (0..<32 as Range<UInt64>).filter { failed in
                VolumeHealth(of: volume) {
                    failed >> nodes[$0.index] & 1 == 1 ? .down : states[$0.index]
                }.state == .unavailable
            }
            let expected = max((fatal.map(\.nonzeroBitCount).min() ?? 0) - 1, 0)
            let found = VolumeHealth(of: volume) { states[$0.index] }.toleratedFailures
            #expect(found == expected, "\(layout) on \(nodes): \(states)")
        }
    }
}
