public import GlusterModel

/// Whom a node of a large cluster probes in each second. Of all others it knows whether they have
/// checked in, which is enough while nothing has to be done about them.
public struct ProbeRota: Sendable {
    public struct Facts: Sendable {
        public var own: PeerID
        public var pace: ClusterPace
        public var members: Set<PeerID>
        /// For each peer whose lease lives, the revision at which it checked in.
        public var checkIns: [PeerID: Int64]
        public var leads = false
        /// Whether this node has lost the store.
        public var isTroubled = false
        /// Whether somebody has just asked this node about the others.
        public var isWatched = false
        /// Peers that the leader has to do something about.
        public var pending: Set<PeerID> = []
        /// Whether the leader needs to know all nodes' certificates.
        public var isRotating = false

        public init(own: PeerID, pace: ClusterPace, members: Set<PeerID>, checkIns: [PeerID: Int64])
        {
            self.own = own
            self.pace = pace
            self.members = members
            self.checkIns = checkIns
        }
    }

    /// Other than members and pending peers, in one second.
    private static let visitsMax = 20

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
        let due = Array(facts.checkIns.keys.lazy.filter { known[$0] == nil }.prefix(Self.visitsMax))
        for peer in due { known[peer] = facts.checkIns[peer] }
        visited = known
        return due
    }
}
