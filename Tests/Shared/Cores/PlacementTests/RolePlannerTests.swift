import GlusterModel
import Placement
import Testing

@Suite struct RolePlannerTests {
    /// Three sets, each on nodes 0 to 2.
    private func holders(
        now: Set<Int> = [], down: Set<Int> = [], load: [PeerID: Int] = [:], hasArbiter: Bool = false
    ) throws -> Set<Int> {
        let bricks = try (0..<9).map { (index: Int) -> Brick in
            let node = UInt64(index % 3)
            return try Brick(
                id: BrickID(high: 0, low: UInt64(index)), peer: PeerID(high: 0, low: node),
                path: BrickPath(validating: "/b\(index)"), index: index,
                isArbiter: hasArbiter && node == 2)
        }
        return RolePlanner.holders(
            in: [bricks[0..<3], bricks[3..<6], bricks[6...]], now: now,
            healthy: Set(0..<9).subtracting(down), load: load)
    }

    @Test func rolesAreSpread() throws {
        #expect(try holders() == [0, 4, 8])
        #expect(try holders(load: [PeerID(high: 0, low: 0): 5]) == [1, 5, 7])
        #expect(try holders(hasArbiter: true) == [0, 4, 6])
    }

    @Test func onlyTheRolesOfALostNodeMove() throws {
        #expect(try holders(now: [0, 4, 8], down: [0, 3, 6]) == [1, 4, 8])
        #expect(try holders(now: [1, 4, 8]) == [1, 4, 8])
        #expect(try holders(now: [1, 4, 8], down: [0, 1, 2]) == [1, 4, 8])
    }
}
