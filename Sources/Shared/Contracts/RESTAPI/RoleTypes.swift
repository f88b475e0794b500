/// The assignment of roles to nodes.
public struct RolesInfo: Hashable, Sendable, Codable {
    /// All roles and their nodes.
    public var roles: [RoleInfo]
    /// All nodes except witnesses, sorted by name.
    public var nodes: [RoleNodeInfo]

    public init(roles: [RoleInfo], nodes: [RoleNodeInfo]) {
        self.roles = roles
        self.nodes = nodes
    }
}

/// A role: work on a volume that is assigned to a single node.
public struct RoleInfo: Hashable, Sendable, Codable {
    /// `geo-replication`, `snapshots`, `full-heal`, `rebalance` or `scrubs`.
    public var role: String
    /// Name of the volume.
    public var volume: String
    /// The subvolume, session or schedule that the role is for.
    public var subject: String
    /// Name of the node that holds the role. Absent if no node is eligible.
    public var node: String?
    /// Names of the other eligible nodes, in order of preference.
    public var deputies: [String]
    /// Why the node was chosen, or why no node was.
    public var reason: String

    public init(
        role: String, volume: String, subject: String, node: String?, deputies: [String],
        reason: String
    ) {
        self.role = role
        self.volume = volume
        self.subject = subject
        self.node = node
        self.deputies = deputies
        self.reason = reason
    }
}

/// A node that can hold roles.
public struct RoleNodeInfo: Hashable, Sendable, Codable {
    /// Name of the node.
    public var name: String
    /// Failure zone of the node. Absent if none is set.
    public var zone: String?
    /// Number of roles that the node holds.
    public var roles: Int
    /// True if the node gets only the roles that no other node can take.
    public var excluded: Bool

    public init(name: String, zone: String?, roles: Int, excluded: Bool) {
        self.name = name
        self.zone = zone
        self.roles = roles
        self.excluded = excluded
    }
}

/// A request to exclude a node from roles, or to include it again.
public struct RoleExclusionReq: Hashable, Sendable, Codable {
    /// ID, name or address of the peer.
    public var peer: String
    /// True to exclude the node, false to include it.
    public var excluded: Bool

    public init(peer: String, excluded: Bool) {
        self.peer = peer
        self.excluded = excluded
    }
}
