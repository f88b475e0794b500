/// A key, certificate, password or token. Its value is never returned.
public struct CredentialInfo: Hashable, Sendable, Codable {
    /// `KIND` or `KIND/SUBJECT`, such as `smb-password/ann`.
    public var name: String
    /// The kind of credential, such as `smb-password`.
    public var kind: String
    /// `valid`, `expiring`, `expired`, `replacing` or `revoked`. `exposed` if a stolen node had it,
    /// and `restored` if a store restore brought back a replaced value.
    public var state: String
    /// What its holder can access.
    public var grants: String
    /// Expiry time in seconds since 1970. Absent if it never expires.
    public var expires: Int64?
    /// True if gd2 renews it automatically.
    public var renews: Bool
    /// The command that replaces it.
    public var replace: String
    /// The command that revokes it. Absent if only a replacement revokes it.
    public var revoke: String?
    /// What a replacement requires outside the cluster.
    public var elsewhere: String?
    /// What an unfinished replacement is waiting for.
    public var progress: String?

    public init(
        name: String, kind: String, state: String, grants: String, renews: Bool, replace: String
    ) {
        self.name = name
        self.kind = kind
        self.state = state
        self.grants = grants
        self.renews = renews
        self.replace = replace
    }
}

/// The cluster's credentials.
public struct CredentialList: Hashable, Sendable, Codable {
    /// The credentials, sorted by name.
    public var credentials: [CredentialInfo]
    /// An error for each kind of credential that could not be listed.
    public var errors: [String]

    public init(credentials: [CredentialInfo], errors: [String]) {
        self.credentials = credentials
        self.errors = errors
    }
}

/// A request to replace or revoke credentials. Specify either `name` or `exposed`.
public struct CredentialReq: Hashable, Sendable, Codable {
    /// The name of one credential.
    public var name: String?
    /// Replace every exposed or restored credential that gd2 can generate.
    public var exposed: Bool?
    /// Stop accepting the old value even if that disconnects its remaining users.
    public var force: Bool?

    public init(name: String?, exposed: Bool? = nil, force: Bool? = nil) {
        self.name = name
        self.exposed = exposed
        self.force = force
    }
}

/// A report that a node's disk or a store snapshot was stolen.
public struct StolenNodeReq: Hashable, Sendable, Codable {
    /// The stolen node. With `gone`, any short label.
    public var node: String
    /// True if the machine was already removed or replaced, or if a store snapshot was stolen.
    public var gone: Bool?

    public init(node: String, gone: Bool? = nil) {
        self.node = node
        self.gone = gone
    }
}

/// The result of a change to credentials.
public struct CredentialOutcome: Hashable, Sendable, Codable {
    /// The credentials that were revoked or replaced, or whose replacement has started.
    public var changed: [String] = []
    /// What is left to do.
    public var notes: [String] = []
    /// An error for each exposed credential that could not be replaced.
    public var errors: [String] = []

    public init() {}
}

extension API {
    public static let credentialList = APIRoute<Void, Void, CredentialList>(
        "CredentialList", .get, "/v1/credentials", "List credentials, without their values.",
        access: RouteAccess(.admin, isScoped: false))
    public static let credentialReplace = APIRoute<Void, CredentialReq, CredentialOutcome>(
        "CredentialReplace", .post, "/v1/credentials/replace", "Replace credentials.")
    public static let credentialRevoke = APIRoute<Void, CredentialReq, CredentialOutcome>(
        "CredentialRevoke", .post, "/v1/credentials/revoke", "Revoke a credential.")
    public static let credentialReportStolen = APIRoute<Void, StolenNodeReq, CredentialOutcome>(
        "CredentialReportStolen", .post, "/v1/credentials/report-stolen",
        "Report a stolen node, and revoke remote admin access.")
}
