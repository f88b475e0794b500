public import GlusterModel

/// An etcd member as the leader's etcd lists it.
public struct Member: Hashable, Sendable {
    /// The etcd member ID. A member that is removed and added again gets a new one.
    public var id: UInt64
    /// The member's node, or nil if it belongs to no node in this cluster.
    public var peer: PeerID?
    public var isLearner: Bool
    public var isLeader: Bool
    /// Whether etcd lists a name for it: its process ran at least once.
    public var isStarted: Bool
    /// Whether it is responding now.
    public var isHealthy: Bool
    /// `.zero` when healthy. If it has never responded, the time since it was first seen.
    public var unhealthyFor: Duration
    /// Its node has discarded its data and will never run it again.
    public var isAbandoned: Bool

    public init(
        id: UInt64, peer: PeerID?, isLearner: Bool = false, isLeader: Bool = false,
        isStarted: Bool = true, isHealthy: Bool = true, unhealthyFor: Duration = .zero,
        isAbandoned: Bool = false
    ) {
        self.id = id
        self.peer = peer
        self.isLearner = isLearner
        self.isLeader = isLeader
        self.isStarted = isStarted
        self.isHealthy = isHealthy
        self.unhealthyFor = unhealthyFor
        self.isAbandoned = isAbandoned
    }

    /// Whether this member may start on a node that reports running member `reported` (0 for none).
    /// A member that has run has votes and acknowledgements that only its data records. Without
    /// that data it must not run again; it is removed and a new member is added.
    public func mayRun(where reported: UInt64) -> Bool { !isStarted || reported == id }

    /// Whether it counts towards a quorum now.
    var isUsable: Bool { isStarted && isHealthy }
}

/// A peer of the cluster as a candidate for voting.
public struct Candidate: Hashable, Sendable {
    public var peer: PeerID
    /// The name used in messages. If it is empty, the peer ID is used.
    public var name: String
    /// Whether its gd2-store responds. If a node's member was just removed because it failed to
    /// start, mark the node unreachable for a while, so that another node is tried first.
    public var isReachable: Bool
    /// `.zero` when reachable.
    public var unreachableFor: Duration
    /// It is to be removed from the cluster.
    public var isLeaving: Bool
    /// A node in maintenance is never replaced as a voter.
    public var isInMaintenance: Bool
    /// false: configured to stay a client.
    public var mayVote: Bool
    /// Only gd2-store runs there: preferred as the third voter of two data nodes.
    public var isWitness: Bool
    /// Voters in different zones are preferred; empty when unknown.
    public var zone: String

    public init(
        peer: PeerID, name: String = "", isReachable: Bool = true,
        unreachableFor: Duration = .zero, isLeaving: Bool = false, isInMaintenance: Bool = false,
        mayVote: Bool = true, isWitness: Bool = false, zone: String = ""
    ) {
        self.peer = peer
        self.name = name
        self.isReachable = isReachable
        self.unreachableFor = unreachableFor
        self.isLeaving = isLeaving
        self.isInMaintenance = isInMaintenance
        self.mayVote = mayVote
        self.isWitness = isWitness
        self.zone = zone
    }

    /// Whether it may become a member if one is needed.
    var isEligible: Bool { mayVote && !isLeaving }

    /// Whether it can start a member now.
    var isAvailable: Bool { isEligible && isReachable && !isInMaintenance }
}

public struct MembershipSettings: Hashable, Sendable {
    public static let votersMaxAllowed = [3, 5, 7]

    /// One of ``votersMaxAllowed``.
    public var votersMax: Int
    /// How long a voter or learner may be dead before another takes its place.
    public var replaceAfter: Duration

    public init(votersMax: Int = 5, replaceAfter: Duration = .seconds(600)) {
        precondition(Self.votersMaxAllowed.contains(votersMax))
        self.votersMax = votersMax
        self.replaceAfter = replaceAfter
    }
}

/// One change of etcd's membership, or why there is none.
public enum MembershipStep: Hashable, Sendable {
    /// No change is needed.
    case nothing
    /// A change is needed but is not possible now. The string is the reason, for the operator.
    case wait(String)
    case addLearner(PeerID)
    /// etcd refuses until the learner has caught up; it is then simply tried again.
    case promote(member: UInt64, PeerID)
    /// The peer ID is nil if the member belongs to no node in this cluster.
    case remove(member: UInt64, PeerID?, reason: String)
    /// Transfers leadership before the leader's own member is removed.
    case moveLeader(to: UInt64, PeerID)

    /// Whether the members stay as they are, for now.
    public var isIdle: Bool {
        switch self {
        case .nothing, .wait: true
        case .addLearner, .promote, .remove, .moveLeader: false
        }
    }
}
