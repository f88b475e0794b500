import GlusterModel
import Membership
import Seeded
import Testing

/// Simulates nodes that lag behind the store, crash, return and lose their leader. At every step,
/// any two live nodes that have reached the store must be able to complete a TLS handshake, and
/// etcd must have quorum.
@Suite struct RotationWalkTests {
    private struct Node {
        var has: KeyInventory
        var phase = RotationPhase.trusting
        var isUp = true
        var runs = true
    }

    private static let old = AuthorityNames(node: "n1", member: "m1")
    private static let new = AuthorityNames(node: "n2", member: "m2")

    private struct World {
        var nodes: [Node]
        var leader = 0
        var phase = RotationPhase.trusting
        var restartSlot: PeerID?
        /// A leader's earlier view. That leader may still act on it after leadership has moved.
        var earlier: Sight?
        var beganAnew = false
        let voters: Int

        init(_ count: Int, voters: Int) {
            self.voters = voters
            nodes = (0..<count).map { index in
                let isMember = index < voters
                return Node(
                    has: KeyInventory(
                        node: Holding(trusted: ["n1"], shown: "n1"),
                        member: isMember ? Holding(trusted: ["m1"], shown: "m1") : nil,
                        keys: isMember ? ["n1", "m1"] : [],
                        nextKeys: index == 0 ? ["n2", "m2"] : []))
            }
        }

        /// Copies the leader's new keys to a member.
        mutating func giveKeys(to index: Int) {
            guard index < voters, nodes[index].isUp, nodes[leader].isUp, phase == .trusting else {
                return
            }
            nodes[index].has.nextKeys.formUnion(nodes[leader].has.nextKeys)
        }

        var peers: [RotationPeer] {
            nodes.enumerated().map { index, node in
                let isHealthy = node.isUp && node.runs
                return RotationPeer(
                    peer: PeerID(high: 0, low: UInt64(index)), name: "h\(index)",
                    isReachable: node.isUp,
                    role: index < voters
                        ? .voter(isHealthy: isHealthy, isLeader: index == leader && isHealthy)
                        : .client, inventory: node.has)
            }
        }

        /// Applies the current phase on one node.
        mutating func follow(_ index: Int) {
            guard nodes[index].isUp else { return }
            nodes[index].phase = phase
            let isMember = index < voters
            switch phase {
            case .trusting: nodes[index].has.node.trusted = ["n1", "n2"]
            case .issuing:
                nodes[index].has.node = Holding(trusted: ["n1", "n2"], shown: "n2")
                if isMember {
                    nodes[index].has.keys = ["n2", "m2"]
                    nodes[index].has.nextKeys = []
                    nodes[index].has.member?.shown = "m2"
                }
            case .retiring, .done: nodes[index].has.node.trusted = ["n2"]
            }
        }

        /// Does nothing if the member already trusts these CAs, or if its files are for another
        /// phase.
        mutating func restart(_ index: Int, trusting requests: RotationPhase) {
            let trusted: Set<String> = requests == .trusting ? ["m1", "m2"] : ["m2"]
            guard nodes[index].isUp, nodes[index].phase == requests,
                nodes[index].has.member?.trusted != trusted
            else { return }
            nodes[index].has.member?.trusted = trusted
            nodes[index].runs = false
        }

        struct Sight {
            var peers: [RotationPeer]
            var own: KeyInventory
            var restartSlot: PeerID?
            var phase: RotationPhase
        }
        var sight: Sight {
            Sight(peers: peers, own: nodes[leader].has, restartSlot: restartSlot, phase: phase)
        }

        mutating func lead() {
            guard nodes[leader].isUp, nodes[leader].runs else {
                leader = (0..<voters).first { nodes[$0].isUp && nodes[$0].runs } ?? leader
                return
            }
            act(on: sight)
        }

        /// Store updates use compare-and-set, so a stale view cannot change the store.
        mutating func act(on sight: Sight) {
            let exchange = CARotation(
                phase: sight.phase, oldNode: [old.node], oldMember: [old.member], new: new)
            switch exchange.next(sight.peers, own: sight.own, restartSlot: sight.restartSlot) {
            case .wait: break
            case .startOver: if sight.phase == phase { beganAnew = true }
            case .advance(let next): if sight.phase == phase { (phase, restartSlot) = (next, nil) }
            case .moveLead(let heir):
                if nodes[Int(heir.low)].isUp, nodes[Int(heir.low)].runs { leader = Int(heir.low) }
            case .restartMember(let peer):
                guard
                    sight.restartSlot == peer
                        || (sight.restartSlot == restartSlot && sight.phase == phase)
                else {
                    return
                }
                if sight.phase == phase, sight.restartSlot == restartSlot { restartSlot = peer }
                restart(Int(peer.low), trusting: sight.phase)
            }
        }

        /// The first pair of nodes that could not complete a TLS handshake.
        var strangers: (Int, Int)? {
            for left in nodes.indices {
                for right in nodes.indices where left != right {
                    let (one, other) = (nodes[left].has, nodes[right].has)
                    if !one.node.trusted.contains(other.node.shown) { return (left, right) }
                    if let here = one.member, let there = other.member,
                        !here.trusted.contains(there.shown)
                    {
                        return (left, right)
                    }
                }
            }
            return nil
        }
    }

    @Test(arguments: 0..<20)
    func allNodesStayConnectedThroughoutARotation(_ seed: Int) {
        var random = SplitMix(seed: UInt64(seed))
        var world = World(5, voters: 3)
        var turns = 0
        while turns < 1_500, world.phase != .done {
            turns += 1
            let index = Int.random(in: 0..<5, using: &random)
            switch Int.random(in: 0..<20, using: &random) {
            case 0 where world.nodes.allSatisfy(\.isUp) && turns < 1_000:
                world.nodes[index].isUp = false
            case 1: world.nodes[index].isUp = true
            case 2...5: world.nodes[index].runs = true
            case 6...11: world.follow(index)
            case 12: world.giveKeys(to: index)
            case 13:
                if let earlier = world.earlier { world.act(on: earlier) }
                world.earlier = world.sight
            case 14:
                world.leader =
                    index < 3 && world.nodes[index].isUp && world.nodes[index].runs
                    ? index : world.leader
            default: world.lead()
            }
            let starting = (0..<3).count { !world.nodes[$0].runs }
            guard starting <= 1, world.strangers == nil else { break }
        }
        let starting = (0..<3).count { !world.nodes[$0].runs }
        #expect(starting <= 1, "seed \(seed), turn \(turns): two etcds are started at once")
        let strangers = world.strangers.map { "\($0.0) does not trust \($0.1)" }
        #expect(strangers == nil, "seed \(seed), turn \(turns), \(world.phase)")
        let beganAnew = world.beganAnew
        #expect(!beganAnew, "seed \(seed): other keys are made while a voter has them")
        #expect(world.phase == .done, "seed \(seed): it ends in \(world.phase)")
    }
}
