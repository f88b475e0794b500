public import GlusterModel

/// Chooses the nodes that a node in a large cluster probes each second. For the rest, their
/// check-ins are enough as long as they need no action.
public struct ProbeSchedule: Sendable {
    public struct Facts: Sendable {
        public var own: PeerID
        public var pace: ClusterPace
        public var members: Set<PeerID>
        /// For each node with a live lease, the revision at which it checked in.
        public var checkIns: [PeerID: Int64]
        public var leads = false
        /// Whether this node has lost the store.
        public var isTroubled = false
        /// Whether this node was recently queried for the status of other nodes.
        public var isWatched = false
        /// Nodes that need action from the leader.
        public var pending: Set<PeerID> = []
        /// Whether the leader needs the certificate status of all nodes.
        public var isRotating = false

        public init(own: PeerID, pace: ClusterPace, members: Set<PeerID>, checkIns: [PeerID: Int64])
        {
            self.own = own
            self.pace = pace
            self.members = members
            self.checkIns = checkIns
        }
    }

    /// The limit on probes per second, not counting members and pending nodes.
    private static let visitsMax = 20
    /// The same limit outside a CA rotation. Each probe costs a handshake, and nodes return in
    /// hundreds just when the leader is busiest.
    private static let returnsMax = 2

    private var secondsSinceProbe = Int.max / 2
    /// The check-in at which the leader last probed a peer.
    private var visited: [PeerID: Int64]?

    public init() {}

    public mutating func next(_ facts: Facts) -> Set<PeerID> {
        guard facts.leads else {
            visited = nil
            secondsSinceProbe += 1
            let pause = facts.pace.probeSeconds(isTroubled: facts.isTroubled)
            guard facts.members.contains(facts.own) || facts.isWatched || secondsSinceProbe >= pause
            else { return [] }
            secondsSinceProbe = 0
            return facts.members.subtracting([facts.own])
        }
        return facts.members.union(facts.pending).union(visits(facts)).subtracting([facts.own])
    }

    /// A node that comes back may still run a member that was removed.
    private mutating func visits(_ facts: Facts) -> [PeerID] {
        var known = (visited ?? facts.checkIns).filter { facts.checkIns[$0.key] == $0.value }
        if facts.isRotating, known.count == facts.checkIns.count { known = [:] }
        let most = facts.isRotating ? Self.visitsMax : Self.returnsMax
        let due = Array(facts.checkIns.keys.lazy.filter { known[$0] == nil }.prefix(most))
        for peer in due { known[peer] = facts.checkIns[peer] }
        visited = known
        return due
    }
}
