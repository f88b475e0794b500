/// The state of the cluster, as seen by the responding node.
public struct ClusterInfo: Hashable, Sendable, Codable {
    /// ID of the cluster.
    public var id: String
    /// Epoch of the store. Each recovery or restore increases it.
    public var epoch: UInt64
    /// The responding node.
    public var node: Node
    /// Number of peers.
    public var peersTotal: Int
    /// Number of peers that are online.
    public var peersUp: Int
    /// The store's quorum. Absent if the voters are unknown or the store is an external etcd.
    public var quorum: Quorum?
    /// The external etcd that holds the store. Absent if the cluster runs its own etcd.
    public var external: ExternalStoreInfo?
    /// True if the store currently accepts changes.
    public var isWritable: Bool
    /// True if `warnings` is not empty.
    public var isDegraded: Bool
    /// Status message of the store.
    public var store: String
    /// The next change to the store's members, or what it is waiting for. Absent if none is known.
    public var plan: String?
    /// The CA rotation in progress. Absent if none is running.
    public var exchange: CARotationInfo?
    /// Removed peers that hold keys of CAs that are still trusted. Absent if there are none.
    public var removedHolders: [RemovedHolderInfo]?
    /// The newest intact snapshot of the store on the responding node, if any is known.
    public var snapshot: SnapshotInfo?
    /// The store's schema version and the versions that nodes support. Absent if unknown.
    public var schema: SchemaInfo?
    /// Problems that need attention, one message each.
    public var warnings: [String]

    /// The identity of a node.
    public struct Node: Hashable, Sendable, Codable {
        /// Peer ID of the node.
        public var id: String
        /// Name of the node.
        public var name: String

        public init(id: String, name: String) {
            self.id = id
            self.name = name
        }
    }

    /// The Raft quorum of the store.
    public struct Quorum: Hashable, Sendable, Codable {
        /// Names of the peers that are voters.
        public var voters: [String]
        /// Number of voters that are up.
        public var votersUp: Int
        /// Number of voters that must be up for a quorum: more than half.
        public var votersNeeded: Int
        /// Number of voters that the cluster would have with all peers up. Absent if unknown.
        public var votersWanted: Int?
        /// Names of the voters that are unreachable.
        public var votersSilent: [String]?

        public init(
            voters: [String], votersUp: Int, votersNeeded: Int, votersWanted: Int? = nil
        ) {
            self.voters = voters
            self.votersUp = votersUp
            self.votersNeeded = votersNeeded
            self.votersWanted = votersWanted
        }

        enum CodingKeys: String, CodingKey {
            case voters
            case votersUp = "voters-up"
            case votersNeeded = "voters-needed"
            case votersWanted = "voters-wanted"
            case votersSilent = "voters-silent"
        }
    }

    public init(id: String, epoch: UInt64, node: Node) {
        self.id = id
        self.epoch = epoch
        self.node = node
        peersTotal = 0
        peersUp = 0
        isWritable = false
        isDegraded = false
        store = ""
        warnings = []
    }

    enum CodingKeys: String, CodingKey {
        case id, epoch, node, quorum, external, store, plan, snapshot, schema, warnings
        case exchange = "authority-exchange"
        case removedHolders = "removed-with-keys"
        case peersTotal = "peers-total"
        case peersUp = "peers-up"
        case isWritable = "writable"
        case isDegraded = "degraded"
    }
}

/// A request to join a cluster, sent to the node that is joining.
public struct JoinReq: Hashable, Sendable, Codable {
    /// A join token that was created on a node of the cluster.
    public var token: String

    public init(token: String) { self.token = token }
}

/// The result of joining a cluster.
public struct JoinInfo: Hashable, Sendable, Codable {
    /// ID of the cluster that the node joined.
    public var clusterID: String
    /// The node's peer ID in that cluster.
    public var peerID: String

    public init(clusterID: String, peerID: String) {
        self.clusterID = clusterID
        self.peerID = peerID
    }

    enum CodingKeys: String, CodingKey {
        case clusterID = "cluster-id"
        case peerID = "peer-id"
    }
}

/// The etcd members of the store.
public struct MembersInfo: Hashable, Sendable, Codable {
    /// The voters and learners. Empty if the store is an external etcd.
    public var members: [MemberInfo]
    /// The next change to the members, or what it is waiting for.
    public var plan: String
    /// Number of voters that the cluster would have with all peers up.
    public var votersWanted: Int
    /// The external etcd that holds the store. Absent if the cluster runs its own etcd.
    public var external: ExternalStoreInfo?
    /// Information that other nodes did not report, with the cause. Absent if none is missing.
    public var missing: [String]?

    public init(
        members: [MemberInfo], plan: String, votersWanted: Int, external: ExternalStoreInfo? = nil
    ) {
        self.members = members
        self.plan = plan
        self.votersWanted = votersWanted
        self.external = external
    }

    enum CodingKeys: String, CodingKey {
        case members, plan, external, missing
        case votersWanted = "voters-wanted"
    }
}

/// An etcd cluster that holds the store but is not managed by gd2.
public struct ExternalStoreInfo: Hashable, Sendable, Codable {
    /// etcd's cluster ID, in hexadecimal. Absent if it is not known yet.
    public var etcdCluster: String?
    /// The configured endpoints.
    public var endpoints: [EndpointInfo]

    public init(etcdCluster: String?, endpoints: [EndpointInfo]) {
        self.etcdCluster = etcdCluster
        self.endpoints = endpoints
    }

    enum CodingKeys: String, CodingKey {
        case endpoints
        case etcdCluster = "etcd-cluster"
    }
}

/// An endpoint of an external etcd.
public struct EndpointInfo: Hashable, Sendable, Codable {
    /// Client URL of the endpoint.
    public var url: String
    /// True if the endpoint is healthy. Absent if the responding node does not connect to it.
    public var healthy: Bool?
    /// True if the endpoint is etcd's leader.
    public var leader: Bool
    /// etcd version of the endpoint.
    public var version: String
    /// Size of the endpoint's database, in bytes.
    public var databaseBytes: UInt64
    /// Why the endpoint is unhealthy.
    public var message: String?

    public init(
        url: String, healthy: Bool?, leader: Bool, version: String, databaseBytes: UInt64,
        message: String? = nil
    ) {
        self.url = url
        self.healthy = healthy
        self.leader = leader
        self.version = version
        self.databaseBytes = databaseBytes
        self.message = message
    }

    enum CodingKeys: String, CodingKey {
        case url, healthy, leader, version, message
        case databaseBytes = "database-bytes"
    }
}

/// An etcd member of the store.
public struct MemberInfo: Hashable, Sendable, Codable {
    /// Member ID in hexadecimal, as shown by `etcdctl member list`.
    public var id: String
    /// ID of the peer that runs the member. Absent until the member has started.
    public var peerID: String?
    /// Name of the peer that runs the member. Absent if the peer is unknown.
    public var name: String?
    /// `leader`, `voter` or `learner`.
    public var role: String
    /// True if the member is healthy.
    public var healthy: Bool
    /// etcd version of the member.
    public var version: String
    /// Size of the member's database, in bytes.
    public var databaseBytes: UInt64
    /// The member's position in the Raft log.
    public var raftIndex: UInt64
    /// Details of a problem with the member.
    public var message: String?

    public init(
        id: String, peerID: String?, name: String?, role: String, healthy: Bool, version: String,
        databaseBytes: UInt64, raftIndex: UInt64, message: String? = nil
    ) {
        self.id = id
        self.peerID = peerID
        self.name = name
        self.role = role
        self.healthy = healthy
        self.version = version
        self.databaseBytes = databaseBytes
        self.raftIndex = raftIndex
        self.message = message
    }

    enum CodingKeys: String, CodingKey {
        case id, name, role, healthy, version, message
        case peerID = "peer-id"
        case databaseBytes = "database-bytes"
        case raftIndex = "raft-index"
    }
}

/// A snapshot of the store, saved on the responding node.
public struct SnapshotInfo: Hashable, Sendable, Codable {
    /// Name of the snapshot.
    public var name: String
    /// Path of the snapshot file on the node.
    public var path: String
    /// Creation time (Unix time, in seconds).
    public var created: Int64
    /// Size of the file, in bytes.
    public var bytes: UInt64
    /// The store revision that the snapshot contains.
    public var revision: Int64
    /// SHA-256 of the file, in hexadecimal.
    public var digest: String
    /// True if the snapshot failed verification.
    public var damaged: Bool
    /// What was verified, or why the snapshot is damaged.
    public var message: String?

    public init(
        name: String, path: String, created: Int64, bytes: UInt64, revision: Int64, digest: String,
        damaged: Bool, message: String? = nil
    ) {
        self.name = name
        self.path = path
        self.created = created
        self.bytes = bytes
        self.revision = revision
        self.digest = digest
        self.damaged = damaged
        self.message = message
    }
}

/// A request to rebuild the store with the responding node as its only voter.
public struct RecoverReq: Hashable, Sendable, Codable {
    /// Name or path of the snapshot to restore. If absent, the node's own database is used.
    public var snapshot: String?

    public init(snapshot: String? = nil) { self.snapshot = snapshot }
}

/// The body of `POST /v1/cluster/renumber`.
public struct RenumberReq: Hashable, Sendable, Codable {
    /// New addresses by node name. Other nodes are found by their host names.
    public var addresses: [String: String]?

    public init(addresses: [String: String]? = nil) { self.addresses = addresses }
}
