import FoundationEssentials
package import GD2Error
package import StoreMirror

/// Who sends a request.
package struct Caller: Sendable {
    package enum Origin: Sendable, Hashable {
        /// `rest.sock`: the kernel says which user.
        case local(uid: UInt32, gid: UInt32)
        /// A connection that gd2-pmap handed over: a token says it.
        case network(String)
    }

    package let origin: Origin
    /// The common name of the client certificate that TLS has verified.
    let certified: String?
    /// The `Authorizer` fills these in. Without a user, it is root or knows the cluster's secret.
    package private(set) var user: String?
    package var grant = Grant.nothing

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

    /// The caller as the user that its token or, without a token, its certificate names. Returns
    /// nil if it has neither a user's token nor a certificate.
    package func asUser(token bearer: String?, in view: MirrorView) throws(GD2Error) -> Caller? {
        guard let found = try storedUser(bearer, view) else { return nil }
        var caller = self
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
                    "the token is unknown, revoked or expired: ask an admin for a new one")
            }
            return user
        }
        guard bearer == nil, let certified else { return nil }
        guard let user = StoredUser(certified, in: view) else {
            throw GD2Error(
                .unauthenticated,
                "the certificate is for \(certified), who is not a user: see glustercli user set")
        }
        return user
    }
}
