import GlusterModel
import Membership
import Testing

@Suite struct ProbeScheduleTests {
    private static let peers = (0..<1_000).map { PeerID(high: 0, low: UInt64($0)) }
    private static let voters = Set(peers[..<3])

    private func facts(of own: Int) -> ProbeSchedule.Facts {
        var facts = ProbeSchedule.Facts(
            own: Self.peers[own], pace: ClusterPace(peers: 1_000), members: Self.voters,
            checkIns: Dictionary(uniqueKeysWithValues: Self.peers.map { ($0, 1) }))
        facts.leads = own == 0
        return facts
    }

    private func probes(_ facts: ProbeSchedule.Facts, seconds: Int) -> [Set<PeerID>] {
        var rota = ProbeSchedule()
        return (0..<seconds).map { _ in rota.next(facts) }.filter { !$0.isEmpty }
    }

    @Test func aNodeWithoutAMemberProbesRarelyUnlessItHasAReason() {
        var facts = facts(of: 500)
        #expect(probes(facts, seconds: 200) == [Self.voters, Self.voters])
        facts.isTroubled = true
        #expect(probes(facts, seconds: 100).count == 4)
        facts.isWatched = true
        #expect(probes(facts, seconds: 100).count == 100)
        #expect(probes(self.facts(of: 1), seconds: 100).count == 100)
    }

    @Test func theLeaderProbesAReturningNodeOnce() {
        var (rota, facts) = (ProbeSchedule(), facts(of: 0))
        let others = Set(Self.peers[1..<3])
        #expect(rota.next(facts) == others)
        facts.checkIns[Self.peers[7]] = 2
        facts.pending = [Self.peers[8]]
        #expect(rota.next(facts) == others.union(Self.peers[7...8]))
        #expect(rota.next(facts) == others.union([Self.peers[8]]))
    }

    @Test func aRotationReachesAllNodesAFewAtATime() {
        var facts = facts(of: 0)
        facts.isRotating = true
        let rounds = probes(facts, seconds: 50)
        #expect(Set(rounds.joined()).count == 999 && rounds.allSatisfy { $0.count <= 22 })
    }

    @Test func searchesBackOffOnlyInLargeClusters() {
        let pauses = { peers in [0, 1, 3, 100].map(ClusterPace(peers: peers).search) }
        #expect(pauses(1_000) == [.milliseconds(500), .seconds(1), .seconds(4), .seconds(10)])
        #expect(Set(pauses(50)) == [.milliseconds(500)])
    }

    @Test func manyNodesSpreadTheirMessagesOverAPeriod() {
        let offsets = { (count: Int) in
            Self.peers.prefix(count).map {
                ClusterPace(peers: count).offset(of: $0, in: .seconds(3))
            }
        }
        #expect(Set(offsets(9)) == [.zero])
        let groups = Dictionary(grouping: offsets(1_000)) { $0 }
        #expect(groups.allSatisfy { $0.key < .seconds(3) && $0.value.count == 50 })
    }
}
