public import GD2Error
public import RESTAPI

/// A key, certificate, password or token that the cluster accepts or presents to others.
public struct Credential: Sendable, CustomStringConvertible {
    /// How a user replaces or revokes a credential.
    public enum Procedure: Hashable, Sendable {
        /// `glustercli credential replace` or `revoke`, which call ``Credentials``.
        case builtIn
        /// Another command, for example because the user supplies the new value.
        case command(String)
    }

    /// Each kind has a row in the table of docs/security.md: `smb-password`.
    public var kind: String
    /// Distinguishes credentials of one kind: a user, node or target. Nil if there is only one.
    public var subject: String?
    /// A noun phrase: `access to the SMB shares of ann`.
    public var grants: String
    /// Identifies each value that is still accepted: a fingerprint, a random ID or the secret
    /// itself, but never a counter, which repeats after a store restore. gd2-rest keeps only hashes
    /// and shows none. Has the old and the new value during a replacement, and none once revoked.
    public var versions: [String]
    public var replacement: Procedure
    /// Nil if the cluster needs the credential, so that only a replacement revokes it.
    public var revocation: Procedure?
    /// Seconds since 1970. doctor reports a credential 30 days ahead.
    public var expires: Int64?
    /// True if gd2 renews it at least 30 days ahead. doctor then reports only a late renewal.
    public var isRenewed = false
    /// True if a user chose a lifetime of at most 30 days. doctor does not report its expiry.
    public var isTemporary = false
    /// False if a stolen node cannot reveal it, such as the key of a client or of another node.
    public var isShared = true
    /// What a user must do outside the cluster to replace it, as an imperative clause.
    public var elsewhere: String?
    /// What an unfinished replacement is waiting for.
    public var progress: String?

    public init(
        kind: String, subject: String? = nil, grants: String, versions: [String],
        replacement: Procedure, revocation: Procedure? = nil, expires: Int64? = nil
    ) {
        self.kind = kind
        self.subject = subject
        self.grants = grants
        self.versions = versions
        self.replacement = replacement
        self.revocation = revocation
        self.expires = expires
    }

    /// `KIND` or `KIND/SUBJECT`.
    public var name: String { subject.map { "\(kind)/\($0)" } ?? kind }
    public var description: String { name }
}

/// A request to replace or revoke a credential whose procedure is `builtIn`.
public struct CredentialChange: Sendable {
    public enum Action: String, Sendable {
        case replace, revoke
    }

    public var action: Action
    public var credential: Credential
    /// Stop accepting the old value even if that disconnects its remaining users.
    public var force: Bool

    public init(_ action: Action, _ credential: Credential, force: Bool = false) {
        self.action = action
        self.credential = credential
        self.force = force
    }
}

/// Lists and changes the credentials of a feature.
public protocol Credentials: Sendable {
    /// The kinds that ``list(_:)`` can return.
    var kinds: [String] { get }
    /// Reads the store and queries no other node, because doctor and metrics call it regularly.
    /// Empty while the feature's gate is closed. Throws if a record cannot be read.
    func list(_ core: any VolumeCore) async throws(GD2Error) -> [Credential]
    /// Makes or starts the change and returns its plan. If `call` is nil, only validates it.
    func apply(_ change: CredentialChange, for call: RouteCall?, _ core: any VolumeCore)
        async throws(GD2Error) -> DryRunInfo
}

extension Credentials {
    public func apply(_ change: CredentialChange, for call: RouteCall?, _ core: any VolumeCore)
        async throws(GD2Error) -> DryRunInfo
    {
        throw GD2Error(
            .invalid,
            "cannot \(change.action.rawValue) \(change.credential) with this command; see "
                + "glustercli credential show \(change.credential)")
    }
}
