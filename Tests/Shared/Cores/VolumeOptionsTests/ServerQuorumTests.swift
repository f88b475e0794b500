import Testing
import VolumeOptions

@Suite struct ServerQuorumTests {
    private static let cases: [(String?, Int, Int, Bool)] = [
        (nil, 2, 1, false), (nil, 3, 2, true), ("50", 2, 1, true), ("95", 3, 2, false),
        // Only the three voters count.
        (nil, 10, 2, true), (nil, 10, 1, false),
    ]

    @Test(arguments: cases)
    func quorumFollowsTheRatio(ratio: String?, nodes: Int, reachable: Int, isMet: Bool) {
        var set: [String: String] = [:]
        set["cluster.server-quorum-ratio"] = ratio
        let states = (0..<nodes).map { (isVoter: $0 < 3, isReachable: $0 < reachable) }
        #expect(ClusterOptions(set).hasServerQuorum(states) == isMet)
    }
}
