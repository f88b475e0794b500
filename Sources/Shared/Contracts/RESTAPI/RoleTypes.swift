/// `GET /v1/cluster/roles`. Not in GD2.
public struct RolesInfo: Hashable, Sendable, Codable {
    public var roles: [RoleInfo]
    public var nodes: [RoleNodeInfo]

    public init(roles: [RoleInfo], nodes: [RoleNodeInfo]) {
        self.roles = roles
        self.nodes = nodes
    }
}

/// Work on a volume that one node does.
public struct RoleInfo: Hashable, Sendable, Codable {
    public var role: String
    public var volume: String
    /// The set, session or schedule.
    public var subject: String
    /// Absent: no node can do it now.
    public var node: String?
    /// The other nodes that could.
    public var deputies: [String]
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

public struct RoleNodeInfo: Hashable, Sendable, Codable {
    public var name: String
    public var zone: String?
    /// How many it has.
    public var roles: Int
    public var excluded: Bool

    public init(name: String, zone: String?, roles: Int, excluded: Bool) {
        self.name = name
        self.zone = zone
        self.roles = roles
        self.excluded = excluded
    }
}

/// `POST /v1/cluster/roles`.
public struct RoleExclusionReq: Hashable, Sendable, Codable {
    /// Its name, address or id.
    public var peer: String
    public var excluded: Bool

    public init(peer: String, excluded: Bool) {
        self.peer = peer
        self.excluded = excluded
    }
}
