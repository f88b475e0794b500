/// A request to create a user, or to replace the role and volumes of a user.
public struct UserReq: Hashable, Sendable, Codable {
    /// The user's role.
    public var role: Role
    /// Volume names or prefixes, such as `web-*`, that the role is limited to. If absent, the role
    /// applies to the whole cluster.
    public var volumes: [String]?
    /// If true, an existing user keeps their volumes, and `volumes` applies only to a new user.
    public var keepVolumes: Bool?

    public init(role: Role, volumes: [String]?) {
        self.role = role
        self.volumes = volumes
    }

    enum CodingKeys: String, CodingKey {
        case role, volumes
        case keepVolumes = "keep-volumes"
    }
}

/// A user of the REST API.
public struct UserInfo: Hashable, Sendable, Codable {
    /// Name of the user.
    public var name: String
    /// The user's role.
    public var role: Role
    /// Volume names or prefixes that the role is limited to. Absent for a cluster-wide role.
    public var volumes: [String]?
    /// The user's tokens, without their secrets.
    public var tokens: [UserTokenInfo]

    public init(name: String, role: Role, volumes: [String]?, tokens: [UserTokenInfo]) {
        self.name = name
        self.role = role
        self.volumes = volumes
        self.tokens = tokens
    }
}

/// A request to create a token for a user.
public struct UserTokenReq: Hashable, Sendable, Codable {
    /// Lifetime of the token in seconds. If absent, the token is valid until it is revoked.
    public var validSeconds: Int?
    /// Free text that helps to identify the token.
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

/// A bearer token of a user.
public struct UserTokenInfo: Hashable, Sendable, Codable {
    /// ID of the token, used to revoke it.
    public var id: String
    /// Name of the user who owns the token.
    public var user: String
    /// Creation time (Unix time, in seconds).
    public var created: Int64
    /// Expiry time (Unix time, in seconds). Absent if the token does not expire.
    public var expires: Int64?
    /// The note that was given when the token was created.
    public var note: String?
    /// The secret. Present only in the response that creates the token.
    public var token: String?

    public init(id: String, user: String, created: Int64, expires: Int64?, note: String?) {
        self.id = id
        self.user = user
        self.created = created
        self.expires = expires
        self.note = note
    }
}

/// The operations that a user may call.
public struct PermissionsInfo: Hashable, Sendable, Codable {
    /// Whether a user may call one operation.
    public struct Action: Hashable, Sendable, Codable {
        /// Operation ID, such as `VolumeStop`.
        public var name: String
        /// True if the user may call the operation.
        public var allowed: Bool
        /// Why the operation is denied. Absent if it is allowed.
        public var reason: String?

        public init(name: String, refusal: String?) {
            self.name = name
            allowed = refusal == nil
            reason = refusal
        }
    }

    /// Name of the user.
    public var user: String
    /// The user's role.
    public var role: Role
    /// Volume names or prefixes that the role is limited to. Absent for a cluster-wide role.
    public var volumes: [String]?
    /// One entry for each operation.
    public var actions: [Action]

    public init(user: String, role: Role, volumes: [String]?, actions: [Action]) {
        self.user = user
        self.role = role
        self.volumes = volumes
        self.actions = actions
    }
}
