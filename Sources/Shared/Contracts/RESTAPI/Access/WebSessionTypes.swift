/// A request for a link that signs in to the web page.
public struct WebLinkReq: Hashable, Sendable, Codable {
    /// The user to sign in as (default: the caller). For cluster-wide admins only.
    public var user: String?

    public init(user: String? = nil) { self.user = user }
}

/// The secret of a sign-in link, or of the session that the link started.
public struct WebTokenInfo: Hashable, Sendable, Codable {
    /// A bearer token. A link's token is accepted only once, by `POST /v1/web/session`.
    public var token: String
    /// Name of the user who signs in.
    public var user: String
    /// The user's role.
    public var role: Role
    /// Seconds until the token expires.
    public var validSeconds: Int64
    /// `HOST:PORT` at which clients reach the responding node. Absent if unknown.
    public var address: String?

    public init(token: String, user: String, role: Role, validSeconds: Int64) {
        self.token = token
        self.user = user
        self.role = role
        self.validSeconds = validSeconds
    }

    enum CodingKeys: String, CodingKey {
        case token, user, role, address
        case validSeconds = "valid-seconds"
    }
}
