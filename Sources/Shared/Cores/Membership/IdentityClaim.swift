public import GlusterModel

/// Decides whether this machine may act as the node whose state it holds, or whether another
/// machine already does. A full copy of a node's state is indistinguishable from that node.
/// See docs/operators/nodes.md.
///
/// It queries the addresses where the state was last used, except this machine's own, and the other
/// nodes, which report where they reach this peer ID. It refuses only if another run responds
/// directly, at an address that is not this machine's: what other nodes report may be outdated.
public struct IdentityClaim: Sendable {
    /// The address that a node listens on.
    public struct Place: Hashable, Sendable {
        public var host: String
        public var port: Int

        public init(host: String, port: Int) {
            self.host = host
            self.port = port
        }
    }

    /// Another run of the same peer id.
    public struct Duplicate: Hashable, Sendable {
        public var place: Place

        public init(place: Place) { self.place = place }
    }

    public enum Query: Hashable, Sendable {
        /// Queries which run of this peer ID is listening at an address.
        case place(Place)
        /// Queries another node for the address at which it reaches this peer ID.
        case peer(PeerID)
    }

    /// Another node's report on this peer ID.
    public enum Sighting: Hashable, Sendable {
        /// It reaches this run at this address.
        case answers(run: String, at: Place)
        case answersNot
        /// It has not probed this peer ID yet, or does not probe it.
        case unknown
    }

    public enum Event: Sendable {
        /// Nil if nothing responds there, or a different node does. Older versions send an empty
        /// ID.
        case run(String?, at: Place)
        /// The report is nil if the node is unreachable. `isCurrent` is true if its mirror is
        /// current.
        case word(Sighting?, from: PeerID, isCurrent: Bool)
        /// That node's etcd is responding.
        case memberRuns(PeerID)
        /// The voters, as reported by a node whose mirror is current.
        case voters(Set<PeerID>)
        /// This node's last registered addresses, as reported by such a node; empty if unknown.
        case registered([String])
        /// The wait for responses has timed out.
        case timeUp
    }

    public enum Verdict: Hashable, Sendable {
        case wait
        case serve
        case refuse(Duplicate)
    }

    private let run: String
    private let own: Set<String>
    private var places: [Place: Bool] = [:]
    private var unreachablePeers: Set<PeerID>
    private var hasWord = false
    private var isTimeUp = false
    private var duplicate: Duplicate?
    private var membersUp: Set<PeerID> = []
    /// Nil until a node with a current mirror has reported them.
    private var voters: Set<PeerID>?
    private var isElsewhere: Bool

    /// `run` is this run's ID and `own` this machine's addresses. `isDoubtful` means that another
    /// machine may have acted as this node since this machine last did.
    public init(
        run: String, own: Set<String>, recorded: [Place], peers: Set<PeerID>,
        isDoubtful: Bool = false
    ) {
        self.run = run
        self.own = own
        isElsewhere = isDoubtful
        unreachablePeers = peers
        for place in recorded where !isOwn(place) { places[place] = false }
    }

    /// The initial queries, which are sent in parallel.
    public var queries: [Query] {
        places.keys.map(Query.place) + unreachablePeers.map(Query.peer)
    }

    public var verdict: Verdict {
        if let duplicate { return .refuse(duplicate) }
        // If in doubt, wait for all nodes, to find out whether the others have quorum.
        let isSeen = unreachablePeers.isEmpty || hasWord && !isElsewhere
        return isTimeUp || (isSeen && places.values.allSatisfy { $0 }) ? .serve : .wait
    }

    /// Handles an event and returns the follow-up queries.
    public mutating func take(_ event: Event) -> [Query] {
        switch event {
        case .run(let run, let place):
            places[place] = true
            if let run, run != self.run { duplicate = duplicate ?? Duplicate(place: place) }
            return []
        case .word(let word, let peer, let isCurrent):
            unreachablePeers.remove(peer)
            switch word {
            case .answers(let run, let place):
                hasWord = hasWord || isCurrent
                guard run != self.run, !isOwn(place), places[place] == nil else { return [] }
                places[place] = false
                return [.place(place)]
            case .answersNot:
                hasWord = hasWord || isCurrent
                return []
            case .unknown, nil: return []
            }
        case .memberRuns(let peer):
            membersUp.insert(peer)
            return []
        case .voters(let voters):
            self.voters = voters
            return []
        case .registered(let addresses):
            if !addresses.isEmpty, own.isDisjoint(with: addresses) { isElsewhere = true }
            return []
        case .timeUp:
            isTimeUp = true
            return []
        }
    }

    /// Whether another machine may have acted as this node since this one last did, and the other
    /// voters have quorum without it. The local etcd's record of its votes is then outdated and
    /// must not be used. `recordedVoters` is the last set of voters recorded on this machine.
    public func isOutdated(own: PeerID, recordedVoters: Set<PeerID>) -> Bool {
        let voters = voters ?? recordedVoters
        let others = voters.subtracting([own])
        return isElsewhere && membersUp.intersection(others).count >= voters.count / 2 + 1
    }

    private func isOwn(_ place: Place) -> Bool {
        own.contains(place.host) || place.host.hasPrefix("127.") || place.host == "::1"
    }
}
