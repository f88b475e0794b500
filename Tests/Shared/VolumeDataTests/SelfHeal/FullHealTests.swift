import GlusterModel
import Testing

@testable import BrickService
@testable import RESTControl

@Suite struct FullHealTests {
    @Test(arguments: [([0, 1, 2], [2]), ([1, 2], [0]), ([2], [])] as [([Int], [Int])])
    func twoHealthyBricksOfASetAreCrawled(online: [Int], spared: [Int]) async throws {
        let core = try HealVolumes(counts: Dictionary(uniqueKeysWithValues: online.map { ($0, 0) }))
        #expect(try await FullHeal.spared(of: core.volume, core) == spared)
    }

    /// Two of the three nodes could be missing the same file.
    @Test func moreNodesThanTheRedundancyCrawlADispersedSet() async throws {
        let core = try HealVolumes(
            .disperse(bricks: 6, redundancy: 2), bricks: 6,
            counts: Dictionary(uniqueKeysWithValues: (0..<6).map { ($0, 0) }))
        #expect(try await FullHeal.spared(of: core.volume, core) == [])
    }

    @Test func aNodeSkipsSparedSets() throws {
        let core = try HealVolumes(bricks: 6)
        let request = HealHandlers.request(core.volume, .full, on: core.peer, sparing: [0])
        #expect(request["count"] == "1" && request["xl-0"] == "gv0-replicate-1")
    }
}
