import Formats
import GlusterModel
import Testing
import Volgen

@Suite struct RaisedQuorumTests {
    @Test(
        arguments: [
            ("distrep2x2", "auto", [0], ["2", nil]), ("distrep2x2", "auto", [1, 2], [nil, "2"]),
            ("distrep2x2", "fixed", [1], ["2", nil]), ("distrep2x2", nil, [0], [nil, nil]),
            ("distrep2x3", nil, [0, 4, 5], [nil, "3"]),
            ("distrep2x3", nil, [0, 1, 2], [nil, nil]),
        ] as [(String, String?, [Int], [String?])])
    func newBricksAreNeverAQuorum(name: String, type: String?, new: [Int], counts: [String?]) throws
    {
        let golden = try GoldenCase(name)
        var volume = golden.volume
        volume.options["cluster.quorum-type"] = type
        volume.setUnhealed(adding: Set(new))
        func replicas() throws -> [Xlator] {
            try Volgen().volfile(
                of: volume, for: .client, audience: Audience(isTrusted: true, opVersion: 100_000),
                context: golden.context
            ).xlators.filter { $0.type == "cluster/replicate" }
        }
        #expect(try replicas().map { $0["quorum-count"] } == counts)
        #expect(
            try replicas().map { $0["quorum-type"] } == counts.map { $0 == nil ? type : "fixed" })
        volume.setUnhealed(removing: Set(new))
        #expect(volume.head.unhealed == nil)
        #expect(try replicas().map { $0["quorum-count"] } == [nil, nil])
    }

    @Test func replacingTheOtherBrickRestoresTheQuorum() throws {
        var volume = try GoldenCase("distrep2x2").volume
        volume.options["cluster.quorum-type"] = "auto"
        for (position, unhealed) in [(0, [0]), (2, [0, 2]), (1, [2])] {
            let old = volume.topology
            volume.topology.bricks[position].id = BrickID(high: 7, low: UInt64(position))
            volume.setUnhealed(after: old)
            #expect(volume.head.unhealed == unhealed)
        }
    }
}
