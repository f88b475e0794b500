import GlusterModel
import Membership
import Testing

@Suite struct RaftTimesTests {
    /// The first member is the leader. The members in `dead` are unhealthy.
    private func members(voters: Int, learners: Int = 0, dead: Set<Int> = []) -> [Member] {
        (1...voters + learners).map { number in
            Member(
                id: UInt64(number), peer: PeerID(high: 0, low: UInt64(number)),
                isLearner: number > voters, isLeader: number == 1, isStarted: true,
                isHealthy: !dead.contains(number), unhealthyFor: .zero)
        }
    }

    @Test(
        arguments: [
            // A single node uses short timeouts, even after other nodes have left.
            (1, 0, [], 1, RaftTimes.alone, RaftTimes.alone), (1, 0, [], 1, .several, .alone),
            (1, 0, [], 1, nil, .alone),
            // New members join as learners, and no member restarts in the meantime.
            (1, 1, [], 2, .alone, .alone), (1, 1, [], 2, .several, .several),
            (1, 2, [], 3, .alone, .alone), (2, 1, [], 3, .alone, .alone),
            // With three voters, a member restarts only if the other two are healthy.
            (3, 0, [], 3, .alone, .several), (3, 0, [3], 3, .alone, .alone),
            (3, 0, [1], 3, .alone, .several), (5, 0, [5], 5, .alone, .several),
            (5, 0, [4, 5], 5, .alone, .alone), (4, 0, [4], 4, .alone, .alone),
            (3, 0, [], 3, .several, .several), (3, 0, [], 3, nil, .several),
        ] as [(Int, Int, Set<Int>, Int, RaftTimes?, RaftTimes)])
    func aMemberRestartsOnlyIfTheOthersKeepQuorum(
        voters: Int, learners: Int, dead: Set<Int>, peers: Int, now: RaftTimes?, wanted: RaftTimes
    ) {
        let members = members(voters: voters, learners: learners, dead: dead)
        #expect(RaftTimes.of(members[0], running: now, among: members, peers: peers) == wanted)
    }

    @Test func aJoiningMemberUsesTheDefaultTimeouts() {
        let members = members(voters: 1, learners: 1)
        #expect(RaftTimes.of(members[1], running: nil, among: members, peers: 2) == .several)
    }
}
