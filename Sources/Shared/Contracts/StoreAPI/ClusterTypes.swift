public import GlusterModel

/// The state of a node, which may be the local one, as seen from this node.
public struct PeerState: Hashable, Sendable {
    public enum Role: String, Sendable {
        /// An etcd member that counts toward quorum.
        case voter
        /// An etcd member that replicates the store but does not vote.
        case learner
        /// Not an etcd member. The node reaches the store through a voter.
        case client
    }

    public var peer: PeerID
    public var isReachable: Bool
    public var role: Role
    /// Its clock minus ours.
    public var clockSkew: Duration
    /// Time since its last response, or nil if it has not responded since gd2-store started.
    public var seenAgo: Duration?
    public var roundTrip: Duration
    /// Why the node is unreachable; empty if it is reachable.
    public var message: String
    /// The version of its gd2-store; empty if it has never responded.
    public var version: String

    public init(
        peer: PeerID, isReachable: Bool, role: Role, clockSkew: Duration = .zero,
        seenAgo: Duration? = nil, roundTrip: Duration = .zero, message: String = "",
        version: String = ""
    ) {
        self.peer = peer
        self.isReachable = isReachable
        self.role = role
        self.clockSkew = clockSkew
        self.seenAgo = seenAgo
        self.roundTrip = roundTrip
        self.message = message
        self.version = version
    }
}

/// A join token without its secret.
public struct JoinToken: Hashable, Sendable {
    public var id: String
    /// Seconds since 1970.
    public var created: Int64
    public var expires: Int64
    public var usesLeft: Int

    public init(id: String, created: Int64, expires: Int64, usesLeft: Int) {
        self.id = id
        self.created = created
        self.expires = expires
        self.usesLeft = usesLeft
    }
}

/// An etcd member.
public struct StoreMember: Hashable, Sendable {
    /// Hexadecimal, as `etcdctl member list` shows it.
    public var id: String
    /// Nil while the member has not started.
    public var peer: PeerID?
    public var isLearner: Bool
    public var isLeader: Bool
    public var isHealthy: Bool
    public var version: String
    public var databaseBytes: UInt64
    public var raftIndex: UInt64
    public var message: String

    public init(
        id: String, peer: PeerID?, isLearner: Bool, isLeader: Bool, isHealthy: Bool,
        version: String = "", databaseBytes: UInt64 = 0, raftIndex: UInt64 = 0,
        message: String = ""
    ) {
        self.id = id
        self.peer = peer
        self.isLearner = isLearner
        self.isLeader = isLeader
        self.isHealthy = isHealthy
        self.version = version
        self.databaseBytes = databaseBytes
        self.raftIndex = raftIndex
        self.message = message
    }
}

public struct StoreMembers: Hashable, Sendable {
    public var members: [StoreMember]
    /// The planner's next action, or what it is waiting for.
    public var plan: String
    public var votersWanted: Int
    /// Set if the store is an external etcd, in which case `members` is empty.
    public var external: ExternalStore?
    /// Messages for the operator on what could not be fetched from other nodes, and why.
    public var missing: [String]

    public init(
        members: [StoreMember], plan: String, votersWanted: Int, external: ExternalStore? = nil,
        missing: [String] = []
    ) {
        self.members = members
        self.plan = plan
        self.votersWanted = votersWanted
        self.external = external
        self.missing = missing
    }
}

/// An etcd cluster that gd2 does not manage.
public struct ExternalStore: Hashable, Sendable {
    /// The etcd cluster ID in hexadecimal; empty if unknown.
    public var etcdCluster: String
    public var endpoints: [Endpoint]

    public init(etcdCluster: String, endpoints: [Endpoint]) {
        self.etcdCluster = etcdCluster
        self.endpoints = endpoints
    }

    public struct Endpoint: Hashable, Sendable {
        public var url: String
        /// Nil if this node does not query the endpoint.
        public var isHealthy: Bool?
        public var isLeader: Bool
        public var version: String
        public var databaseBytes: UInt64
        /// Why it is not healthy.
        public var message: String

        public init(
            url: String, isHealthy: Bool?, isLeader: Bool = false, version: String = "",
            databaseBytes: UInt64 = 0, message: String = ""
        ) {
            self.url = url
            self.isHealthy = isHealthy
            self.isLeader = isLeader
            self.version = version
            self.databaseBytes = databaseBytes
            self.message = message
        }
    }
}

/// A snapshot of the store on this node's disk.
public struct StoreSnapshot: Hashable, Sendable {
    public var name: String
    public var path: String
    /// Seconds since 1970.
    public var created: Int64
    public var bytes: UInt64
    public var revision: Int64
    /// Hexadecimal SHA-256 of the file.
    public var digest: String
    public var isDamaged: Bool
    /// What was verified, or why it is damaged.
    public var message: String

    public init(
        name: String, path: String, created: Int64, bytes: UInt64, revision: Int64,
        digest: String, isDamaged: Bool = false, message: String = ""
    ) {
        self.name = name
        self.path = path
        self.created = created
        self.bytes = bytes
        self.revision = revision
        self.digest = digest
        self.isDamaged = isDamaged
        self.message = message
    }
}
