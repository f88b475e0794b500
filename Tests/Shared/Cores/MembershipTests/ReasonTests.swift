import Membership
import Testing

@Suite struct ReasonTests {
    private func reason(_ cluster: Cluster) -> String {
        switch cluster.next {
        case .wait(let reason), .remove(_, _, let reason): reason
        case .nothing, .addLearner, .promote, .moveLeader: ""
        }
    }

    /// Without its type, this table takes 15 s to compile.
    private static let reasons: [(Cluster, String)] = [
        (
            Cluster(peers: 3, voters: [1, 2, 3]).dead(3),
            "h3 has been unreachable for 16 min, and no other node is available to replace it "
                + "as an etcd voter (2 of 3 voters healthy, 2 needed for quorum)"
        ),
        (
            Cluster(peers: 4, voters: [1, 2, 3]).dead(3, 40),
            "h3 has been unreachable for 40 s and will be replaced as an etcd voter once it has "
                + "been down for 10 min (2 of 3 voters healthy, 2 needed for quorum)"
        ),
        (
            Cluster(peers: 4, voters: [1, 2, 3]).dead(2).dead(3),
            "the store has no quorum (1 of 3 voters healthy, 2 needed for quorum); "
                + "bring the unreachable etcd voters (h2, h3) back online"
        ),
        (
            Cluster(peers: 3, voters: [1], learners: [2]).gone(3, 5),
            "the store needs 2 more etcd voters, but h3 is unreachable "
                + "(1 of 1 voter healthy, 1 needed for quorum)"
        ),
        (
            Cluster(peers: 4, voters: [1, 2, 3]).leaving(3).gone(4, 5),
            "h3 must remain an etcd voter for now: removing it would leave 2 voters, which "
                + "tolerate fewer failures. It cannot be replaced yet, because h4 is "
                + "unreachable. gd2 will remove this voter when another node can take over, or "
                + "when the unreachable nodes have been down for 10 min (3 of 3 voters healthy, "
                + "2 needed for quorum)"
        ),
        (
            Cluster(peers: 2, voters: [1, 2]),
            "the store has 2 etcd voters, but a 2-node cluster needs only 1"
        ),
        (
            Cluster(peers: 4, voters: [1, 2, 3]).dead(3),
            "it has been unreachable for 16 min"
        ),
    ]

    @Test(arguments: reasons)
    func aReasonIncludesTheVoterCounts(cluster: Cluster, text: String) {
        #expect(reason(cluster) == text)
    }

    @Test(
        arguments: [
            (Cluster(peers: 3, voters: [1, 2, 3]), 3, nil),
            (Cluster(peers: 3, voters: [1, 2, 3]).dead(3), 3, nil),
            (Cluster(peers: 4, voters: [1, 2, 3]).dead(3), 4, nil),
            (Cluster(peers: 2, voters: [1], learners: [2]), 1, nil),
            (Cluster(peers: 2, voters: [1], learners: [2]), 2, nil),
            (
                Cluster(peers: 3, voters: [1, 2, 3]).dead(3), 2,
                "cannot remove h2 while h3 is unreachable: the store (etcd) would be left with "
                    + "1 of 2 voters healthy, 2 needed for quorum. "
                    + "Bring h3 back online, or remove h3 first. "
                    + "With --force, h2 is removed as soon as the store can keep quorum without it"
            ),
            (
                Cluster(peers: 3, voters: [1, 2, 3]).dead(2).dead(3), 3,
                "cannot remove h3: the store has no quorum (1 of 3 voters healthy, 2 needed for "
                    + "quorum); bring the unreachable etcd voters (h2, h3) back online; if they "
                    + "are permanently lost, run glustercli cluster recover on a surviving node"
            ),
            (
                Cluster(peers: 2, voters: [1], learners: [2]).gone(2), 1,
                "cannot remove h1: it is the last etcd voter "
                    + "and no other node is available to take "
                    + "over (1 of 1 voter healthy, 1 needed for quorum); "
                    + "start gd2-store and gd2-etcd on another node first"
            ),
        ])
    func aRefusalHasTheArithmeticAndTheSafeOrder(cluster: Cluster, peer: Int, text: String?) {
        #expect(cluster.refusal(peer) == text)
    }

    @Test func forceAllowsOnlyRemovalsThatCanFinish() {
        let one = Cluster(peers: 3, voters: [1, 2, 3]).dead(3)
        #expect(one.refusal(2, force: true) == nil)
        let two = Cluster(peers: 3, voters: [1, 2, 3]).dead(2).dead(3)
        #expect(two.refusal(2, force: true) != nil)
        let last = Cluster(peers: 1, voters: [1])
        #expect(last.refusal(1, force: true) != nil)
    }
}
