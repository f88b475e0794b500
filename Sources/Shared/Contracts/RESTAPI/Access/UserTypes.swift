/// Creates a user, or replaces the role and volumes of one. Not in GD2, as all types here.
public struct UserReq: Hashable, Sendable, Codable {
    public var role: Role
    /// Names of volumes, or their beginnings followed by `*`. Nil: the whole cluster.
    public var volumes: [String]?

    public init(role: Role, volumes: [String]?) {
        self.role = role
        self.volumes = volumes
    }
}

public struct UserInfo: Hashable, Sendable, Codable {
    public var name: String
    public var role: Role
    public var volumes: [String]?
    public var tokens: [UserTokenInfo]

    public init(name: String, role: Role, volumes: [String]?, tokens: [UserTokenInfo]) {
        self.name = name
        self.role = role
        self.volumes = volumes
        self.tokens = tokens
    }
}

public struct UserTokenReq: Hashable, Sendable, Codable {
    /// Nil: until it is revoked.
    public var validSeconds: Int?
    public var note: String?

    public init(validSeconds: Int? = nil, note: String? = nil) {
        self.validSeconds = validSeconds
        self.note = note
    }

    enum CodingKeys: String, CodingKey {
        case validSeconds = "valid-seconds"
        case note
    }
}

public struct UserTokenInfo: Hashable, Sendable, Codable {
    public var id: String
    public var user: String
    /// Seconds since 1970.
    public var created: Int64
    public var expires: Int64?
    public var note: String?
    /// The secret; only in the answer that creates it.
    public var token: String?

    public init(id: String, user: String, created: Int64, expires: Int64?, note: String?) {
        self.id = id
        self.user = user
        self.created = created
        self.expires = expires
        self.note = note
    }
}

/// What a caller may do.
public struct PermissionsInfo: Hashable, Sendable, Codable {
    public struct Action: Hashable, Sendable, Codable {
        /// The route's name.
        public var name: String
        public var allowed: Bool
        /// Why not.
        public var reason: String?

        public init(name: String, refusal: String?) {
            self.name = name
            allowed = refusal == nil
            reason = refusal
        }
    }

    public var user: String
    public var role: Role
    public var volumes: [String]?
    public var actions: [Action]

    public init(user: String, role: Role, volumes: [String]?, actions: [Action]) {
        self.user = user
        self.role = role
        self.volumes = volumes
        self.actions = actions
    }
}
