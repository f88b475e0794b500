import GlusterModel
import Placement
import Seeded
import Testing

@Suite struct RolePlannerTests {
    private static func peer(_ number: Int) -> PeerID { PeerID(high: 0, low: UInt64(number)) }

    /// A brick's index is the number of its node.
    private func demand(
        _ nodes: [Int], holder: Int? = nil, _ tenure: RoleDemand.Tenure = .kept
    ) throws -> RoleDemand {
        let bricks = try nodes.map {
            try Brick(
                id: BrickID(high: 0, low: UInt64($0)), peer: Self.peer($0),
                path: BrickPath(validating: "/b"), index: $0, isArbiter: false)
        }
        return RoleDemand(
            "test", of: VolumeID(high: 0, low: 1), subject: "", tenure: tenure, bricks: bricks,
            holder: holder)
    }

    private func owners(
        _ demands: [RoleDemand], down: Set<Int> = [], _ planner: RolePlanner = RolePlanner()
    ) -> [Int?] {
        planner.plan(demands) { !down.contains($1.index) }.map(\.owner?.index)
    }

    @Test func onlyTheRolesOfALostNodeMoveAndItGetsItsShareBack() throws {
        func held(_ holders: Int?...) throws -> [RoleDemand] {
            try holders.map { try demand([0, 1, 2], holder: $0) }
        }
        #expect(owners(try held(nil, nil, nil)) == [0, 1, 2])
        #expect(owners(try held(2, 0, 1)) == [2, 0, 1])
        #expect(owners(try held(0, 1, 2), down: [0]) == [1, 1, 2])
        #expect(owners(try held(1, 1, 2)) == [0, 1, 2])
        #expect(owners(try held(0), down: [0, 1, 2]) == [nil])
    }

    @Test func rolesArePassedAlongAChain() throws {
        let chain = try [
            demand([0], holder: 0), demand([0, 1], holder: 0), demand([1, 2], holder: 1),
        ]
        #expect(owners(chain) == [0, 1, 2])
    }

    @Test func laterRolesDoNotDisplaceEarlierOnes() throws {
        let roles = try [
            demand([0], .occasional), demand([0, 1], holder: 0), demand([0, 1], .standing),
        ]
        #expect(owners(roles) == [0, 0, 1])
    }

    @Test func anExcludedNodeIsTheLastResort() throws {
        let planner = RolePlanner(excluded: [Self.peer(0)])
        let roles = try [demand([0, 1], holder: 0), demand([0, 1])]
        #expect(owners(roles, planner) == [1, 1])
        #expect(
            planner.plan(roles) { $1.index == 0 }.map(\.reason) == [.onlyExcluded, .onlyExcluded])
    }

    @Test func zonesBreakTies() throws {
        let planner = RolePlanner(zones: [Self.peer(0): "a", Self.peer(1): "a", Self.peer(2): "b"])
        #expect(owners(try [demand([0, 1, 2]), demand([0, 1, 2])], planner) == [0, 2])
    }

    /// Each plan starts from the holders in the previous plan, as in a real cluster.
    @Test(arguments: 1...5 as ClosedRange<UInt64>)
    func randomLossesLeaveOneOwnerAndAFairShare(seed: UInt64) throws {
        var random = SplitMix(seed: seed)
        let nodes = Array(0..<30)
        var roles = try (0..<300).map { _ in
            try demand(Array(nodes.shuffled(using: &random).prefix(3)))
        }
        for _ in 0..<20 {
            let down = Set(
                nodes.shuffled(using: &random).prefix(.random(in: 0...2, using: &random)))
            let next = owners(roles, down: down)
            let loads = Dictionary(grouping: next) { $0 }.mapValues(\.count)
            #expect(loads[nil] == nil && down.allSatisfy { loads[$0] == nil })
            #expect(loads.values.allSatisfy { $0 <= roles.count / (nodes.count - down.count) + 1 })
            for role in roles.indices { roles[role].holder = next[role] }
            #expect(owners(roles, down: down) == next)
        }
    }

    @Test func workersComeFromAllZonesAndAreExcludedOnlyIfAllAre() {
        let peers = (0..<6).map { PeerID(high: 0, low: UInt64($0)) }
        let zones = Dictionary(uniqueKeysWithValues: zip(peers, ["a", "a", "a", "a", "b", "c"]))
        let planner = RolePlanner(excluded: [peers[0]], zones: zones)
        #expect(planner.workers(3, among: Set(peers)) == [peers[1], peers[4], peers[5]])
        #expect(planner.workers(3, among: [peers[0]]) == [peers[0]])
    }
}
