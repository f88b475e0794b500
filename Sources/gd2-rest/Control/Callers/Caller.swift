import FoundationEssentials
package import GD2Error
package import StoreMirror

/// The sender of a request.
package struct Caller: Sendable {
    package enum Origin: Sendable, Hashable {
        /// A connection to `rest.sock`. The kernel identifies the user.
        case local(uid: UInt32, gid: UInt32)
        /// A connection that gd2-pmap handed over. A token identifies the user.
        case network(String)
    }

    package let origin: Origin
    /// The common name of the client certificate that TLS has verified.
    let certified: String?
    /// Set by the `Authorizer`. A caller without a user is root or has the cluster secret.
    package private(set) var user: String?
    package var grant = Grant.nothing
    /// The token of the user, sign-in link or web session that authenticated the caller.
    private(set) var token: UserToken?

    package init(origin: Origin, certified: String? = nil) {
        self.origin = origin
        self.certified = certified
    }

    package var isLocal: Bool { if case .local = origin { true } else { false } }

    package var description: String { user ?? place }

    package var place: String {
        switch origin {
        case .local(let uid, _): "uid \(uid)"
        case .network(let address): address
        }
    }

    /// The name that the history shows.
    var accountName: String {
        if let user { return user }
        guard case .local(let uid, _) = origin else { return "cluster secret" }
        return uid == 0 ? "root" : UserDatabase.userName(uid) ?? place
    }

    /// Authenticates the caller by its user token or, if it sent no token, by its certificate.
    /// Returns nil if it has neither a user token nor a certificate.
    /// A link's token is valid only with `isSignIn`, and a session's token only without it.
    package func asUser(token bearer: String?, in view: MirrorView, isSignIn: Bool = false)
        throws(GD2Error) -> Caller?
    {
        var caller = self
        caller.token = bearer.flatMap(UserToken.init)
        if let token = caller.token, WebSessions.owns(token) {
            guard let sessions = WebSessions(owner: token.user, in: view),
                let grant = sessions.grant(
                    of: token, isSignIn ? .link : .session, at: Date.nowMs / 1_000, in: view)
            else { throw isSignIn ? WebSessions.invalidLink : WebSessions.invalidSession }
            (caller.user, caller.grant) = (sessions.name, grant)
            return caller
        }
        guard let found = try storedUser(bearer, view) else { return nil }
        (caller.user, caller.grant) = (found.name, found.grant)
        return caller
    }

    private func storedUser(_ bearer: String?, _ view: MirrorView) throws(GD2Error) -> StoredUser? {
        if let token = bearer.flatMap(UserToken.init) {
            guard let user = StoredUser(token.user, in: view),
                user.accepts(token, at: Date.nowMs / 1_000)
            else {
                throw GD2Error(
                    .unauthenticated,
                    "the token is invalid, revoked or expired; ask an admin for a new one")
            }
            return user
        }
        guard bearer == nil, let certified else { return nil }
        guard let user = StoredUser(certified, in: view) else {
            throw GD2Error(
                .unauthenticated,
                "the client certificate is for unknown user \(certified); create the user with "
                    + "glustercli user set"
            )
        }
        return user
    }
}
