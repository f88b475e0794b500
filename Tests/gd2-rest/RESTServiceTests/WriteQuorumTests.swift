import GlusterModel
import RESTAPI
import Testing

@testable import RESTControl

@Suite struct WriteQuorumTests {
    private static func needed(
        _ layout: SubvolumeLayout, _ options: [String: String] = [:]
    ) throws -> Int? {
        let head = VolumeHead(
            id: VolumeID(high: 1, low: 1), name: try VolumeName(validating: "gv0"), state: .started,
            generation: 1, bricksCount: layout.bricksCount, digest: "")
        let topology = Topology(layout: layout, bricks: [])
        return WriteQuorum(of: Volume(head: head, topology: topology, options: options))?.bricks
    }

    /// Follows the rules that GlusterFS clients apply.
    @Test func quorumDependsOnLayoutAndOptions() throws {
        #expect(try Self.needed(.distribute) == nil)
        #expect(try Self.needed(.replicate(copies: 2, arbiter: false)) == 1)
        #expect(try Self.needed(.replicate(copies: 2, arbiter: true)) == 2)
        #expect(try Self.needed(.replicate(copies: 3, arbiter: false)) == 2)
        #expect(try Self.needed(.replicate(copies: 4, arbiter: false)) == 2)
        #expect(try Self.needed(.disperse(bricks: 6, redundancy: 2)) == 4)
        let three = SubvolumeLayout.replicate(copies: 3, arbiter: false)
        #expect(try Self.needed(three, ["cluster.quorum-type": "none"]) == 1)
        let fixed = ["cluster.quorum-type": "fixed", "cluster.quorum-count": "3"]
        #expect(try Self.needed(three, fixed) == 3)
    }

    /// A brick on an unreachable node may still be online.
    @Test(
        arguments: [
            (2, 0, true), (2, 1, true), (1, 1, nil), (1, 0, false), (0, 3, nil), (0, 1, false),
        ] as [(Int, Int, Bool?)])
    func aSetIsWritableWithEnoughBricks(_ online: Int, _ unknown: Int, _ isWritable: Bool?) {
        let set = SetStatus(bricks: 3, online: online, unknown: unknown, needed: 2)
        #expect(set.isWritable == isWritable)
    }
}
