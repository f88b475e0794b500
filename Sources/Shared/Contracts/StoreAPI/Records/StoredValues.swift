public import GlusterModel
public import Networks
public import StoreSchema

/// The options of a volume or of the cluster: stored keys and canonical values.
public struct StoredOptions: Hashable, Sendable, Codable {
    public var schema = 1
    public var options: [String: String]
    public var spellings: [String: OptionSpelling]?

    public init(_ options: [String: String] = [:]) { self.options = options }

    public init(of volume: Volume) {
        options = volume.options
        spellings = volume.spellings.isEmpty ? nil : volume.spellings
    }
}

/// The cluster's networks, as used by volfiles and nodes.
public struct StoredNetworks: Hashable, Sendable, Codable {
    public var schema = 1
    public var networks: [Network]

    public init(_ networks: [Network]) { self.networks = networks }
}

/// The CA that signs the certificates of bricks and their clients, in PEM.
public struct StoredGlusterAuthority: Hashable, Sendable, Codable {
    public var schema = 1
    public var certificate: String
    public var key: String

    public init(certificate: String, key: String) {
        self.certificate = certificate
        self.key = key
    }
}

/// A user-defined option group. Its name is part of the key.
public struct StoredOptionGroup: Hashable, Sendable, Codable {
    public var schema = 1
    public var description: String
    public var options: [String: String]

    public init(description: String, options: [String: String]) {
        self.description = description
        self.options = options
    }
}

/// The shape of one generation: `gen/<G>/layout`.
public struct StoredLayout: Hashable, Sendable, Codable {
    public var schema = 1
    public var layout: SubvolumeLayout
    public var thinArbiter: ThinArbiter?

    public init(_ topology: Topology) {
        layout = topology.layout
        thinArbiter = topology.thinArbiter
    }
}

/// Up to `Limits.bricksPerRecord` bricks of one generation: `gen/<G>/bricks/<chunk>`.
public struct StoredBricks: Hashable, Sendable, Codable {
    public var schema = 1
    public var bricks: [Brick]

    public init(_ bricks: [Brick]) { self.bricks = bricks }
}

/// `cluster/epoch`.
public struct StoredEpoch: Hashable, Sendable, Codable {
    public var schema = 1
    public var epoch: Epoch

    public init(_ epoch: Epoch) { self.epoch = epoch }
}

/// `cluster/version`: the schema that every member can read. No node writes a newer one.
public struct StoredSchemaVersion: Hashable, Sendable, Codable {
    public var schema = 1
    public var version: Int

    public init(_ version: Int) { self.version = version }
}

/// `cluster/builds/<peer>`: the build that each program on a node last reported.
public struct StoredBuilds: Hashable, Sendable, Codable {
    public var schema = 1
    public var programs: [String: BuildReport]

    public init(programs: [String: BuildReport]) { self.programs = programs }
}

/// `cluster/members`: the nodes that run an etcd member. Written by the leader's node.
public struct StoredMembers: Hashable, Sendable, Codable {
    public struct Member: Hashable, Sendable, Codable {
        /// The etcd member ID.
        public var id: UInt64
        public var peer: PeerID
        public var isLearner: Bool

        public init(id: UInt64, peer: PeerID, isLearner: Bool) {
            self.id = id
            self.peer = peer
            self.isLearner = isLearner
        }
    }

    public var schema = 1
    public var members: [Member]
    /// Set if the store is an external etcd. `members` then lists the nodes that connect to it
    /// directly and serve the other nodes.
    public var external: External?

    public struct External: Hashable, Sendable, Codable {
        /// The etcd cluster ID in hexadecimal.
        public var etcdCluster: String
        public var endpoints: [String]

        public init(etcdCluster: String, endpoints: [String]) {
            self.etcdCluster = etcdCluster
            self.endpoints = endpoints
        }
    }

    public init(members: [Member], external: External? = nil) {
        self.members = members
        self.external = external
    }
}

/// `cluster/tokens/<fingerprint of its key>`: a join token.
public struct StoredToken: Hashable, Sendable, Codable {
    public var schema = 1
    /// Seconds since 1970.
    public var created: Int64
    public var expires: Int64
    public var usesLeft: Int
    /// The lost node whose ID the joining machine takes over.
    public var replaces: PeerID?

    public init(created: Int64, expires: Int64, usesLeft: Int) {
        self.created = created
        self.expires = expires
        self.usesLeft = usesLeft
    }
}

/// `cluster/leaving/<peer>`.
public struct StoredLeaving: Hashable, Sendable, Codable {
    public var schema = 1
    /// The node is permanently gone, so the removal does not wait for it.
    public var force: Bool

    public init(force: Bool) { self.force = force }
}
