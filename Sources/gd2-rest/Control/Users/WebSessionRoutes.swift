import FoundationEssentials
import GD2Error
import GlusterModel
import RESTAPI
import StoreAPI
import StoreMirror

/// Sign-in links and sessions of the web page.
struct WebSessionRoutes: Sendable {
    let cluster: ClusterAccess

    private static var now: Int64 { Date.nowMs / 1_000 }

    var listed: [RouteHandler] {
        [
            .change(API.webLinkCreate) { body, call in
                let link = try await createLink(body, call.caller, isDryRun: true)
                return Self.plan(.create, link.user, "would get a sign-in link")
            } answer: { body, call in
                try await createLink(body, call.caller, isDryRun: false)
            },
            .change(API.webSignIn) { _, call in
                let session = try await signIn(call.caller, isDryRun: true)
                return Self.plan(.create, session.user, "would be signed in")
            } answer: { _, call in
                try await signIn(call.caller, isDryRun: false)
            },
            .change(API.webSignOut) { _, call in
                try await signOut(call.caller, isDryRun: true)
                return Self.plan(.delete, call.caller.description, "would be signed out")
            } answer: { _, call in
                try await signOut(call.caller, isDryRun: false)
            },
        ]
    }

    private static func plan(_ action: PendingChange.Action, _ name: String, _ text: String)
        -> DryRunInfo
    {
        DryRunInfo(changes: [PendingChange(action, "user/\(name)", "user \(name) \(text)")])
    }

    private func createLink(_ body: WebLinkReq, _ caller: Caller, isDryRun: Bool) async throws
        -> WebTokenInfo
    {
        // A session could otherwise renew itself forever.
        guard caller.token.map(WebSessions.owns) != true else {
            throw GD2Error(
                .notAllowed,
                "cannot create a sign-in link from the web page; run glustercli web on a node")
        }
        var (user, role, parent) = (caller.user, caller.grant.role, caller.token?.digest)
        if let name = body.user, name.lowercased() != caller.user {
            guard caller.grant == .everything else {
                throw GD2Error(
                    .notAllowed, "only a cluster admin can create a sign-in link for another user")
            }
            guard let other = StoredUser(name, in: cluster.mirror.view) else {
                throw StoredUser.unknown(name)
            }
            (user, role, parent) = (other.name, other.grant.role, nil)
        }
        guard role != .provisioner else {
            throw GD2Error(
                .invalid,
                "a user with the provisioner role cannot sign in to gd2's web page; choose "
                    + "another user")
        }
        let owner = user.map(WebSessions.owner(user:)) ?? WebSessions.owner(caller.origin)
        let (token, name) = (UserToken(newFor: owner), user ?? caller.accountName)
        let isOwn = user != nil && user == caller.user
        let creator: LinkCreator? = isOwn ? nil : LinkCreator(caller, in: cluster.mirror.view)
        try await update(owner, isDryRun: isDryRun) { old in
            var record = old ?? WebSessions(name: name, isUser: user != nil)
            try record.addLink(token, parent: parent, creator: creator, at: Self.now)
            return record
        }
        var info = WebTokenInfo(
            token: token.text, user: name, role: role, validSeconds: Limits.webLinkSeconds)
        info.address = cluster.reader.current.selfPeer?.shownClientAddresses.first
        return info
    }

    private func signIn(_ caller: Caller, isDryRun: Bool) async throws -> WebTokenInfo {
        guard let link = caller.token, WebSessions.owns(link) else {
            throw GD2Error(
                .notAllowed,
                "cannot sign in: the bearer token is not from a sign-in link; "
                    + "run glustercli web to create a link")
        }
        let session = UserToken(newFor: link.user)
        try await update(link.user, isDryRun: isDryRun) { old in
            guard var record = old else { throw WebSessions.invalidLink }
            try record.redeem(link, for: session, at: Self.now)
            return record
        }
        return WebTokenInfo(
            token: session.text, user: caller.description, role: caller.grant.role,
            validSeconds: Limits.webSessionSeconds)
    }

    private func signOut(_ caller: Caller, isDryRun: Bool) async throws {
        guard let session = caller.token, WebSessions.owns(session) else {
            throw GD2Error(
                .notAllowed,
                "cannot sign out: this request uses an API token or a local connection, not a "
                    + "web session; to revoke a token, see glustercli user token revoke"
            )
        }
        try await update(session.user, isDryRun: isDryRun) { old in
            var record = old
            record?.end(session, at: Self.now)
            return record
        }
    }

    private func update(
        _ owner: String, isDryRun: Bool, _ change: (WebSessions?) throws -> WebSessions?
    ) async throws {
        try await cluster.local.update(
            at: { $0.webSessions(of: owner) }, isDryRun: isDryRun, change)
    }
}
