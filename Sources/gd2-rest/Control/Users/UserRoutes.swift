import FoundationEssentials
import GD2Error
import RESTAPI
import StoreAPI
import StoreMirror
import StoreSchema

/// Users and their tokens.
struct UserRoutes: Sendable {
    let local: LocalStore
    let gates: FeatureGates

    var listed: [RouteHandler] { users + tokens }

    private var stored: [KeyValue] {
        let view = local.mirror.view
        return view.identity.map { view.values.below($0.keys.users) } ?? []
    }

    private var users: [RouteHandler] {
        [
            .read(API.userList) { _ in
                try stored.sorted { $0.key < $1.key }.map {
                    try RecordCoding.decode(StoredUser.self, from: $0.value).info
                }
            },
            .change(API.userSet, .around) { body, call in
                let (old, new) = try await set(body, call, isDryRun: true)
                guard new != old else { return DryRunInfo(changes: []) }
                return Self.grantPlan(from: old?.grant, to: new.grant, call)
            } answer: { body, call in
                try await set(body, call, isDryRun: false).new.info
            },
            .change(API.userDelete, .around) { _, call in
                try await update(call, isDryRun: true) { _ in nil }
                return Self.plan(.delete, call, "would be deleted, along with all of their tokens")
            } answer: { _, call in
                // End the sessions first, so that a new user with this name cannot inherit them.
                let owner = WebSessions.owner(user: Self.name(call))
                if WebSessions(owner: owner, in: local.mirror.view) != nil {
                    let key = { (keys: StoreKeys) in keys.webSessions(of: owner) }
                    try await local.update(at: key) { (_: WebSessions?) in nil }
                }
                try await update(call, isDryRun: false) { _ in nil }
            },
        ]
    }

    private var tokens: [RouteHandler] {
        [
            .change(API.userTokenCreate) { body, call in
                _ = try await createToken(body, call, isDryRun: true)
                return Self.plan(.create, call, "would get a new token")
            } answer: { body, call in
                try await createToken(body, call, isDryRun: false)
            },
            .change(API.userTokenRevoke, .around) { _, call in
                try await revokeToken(call, isDryRun: true)
                return Self.plan(.delete, call, "would have the token revoked")
            } answer: { _, call in
                try await revokeToken(call, isDryRun: false)
            },
        ]
    }

    static func name(_ call: APICall) -> String { call["user"].lowercased() }

    private static func plan(_ action: PendingChange.Action, _ call: APICall, _ text: String)
        -> DryRunInfo
    {
        let name = name(call)
        return DryRunInfo(changes: [PendingChange(action, "user/\(name)", "user \(name) \(text)")])
    }

    private static func grantPlan(from old: Grant?, to new: Grant, _ call: APICall) -> DryRunInfo {
        var info = plan(.set, call, "would have the \(new.role.rawValue) role for \(new.scope)")
        if let old, !old.includes(new) {
            let user = name(call)
            let text =
                "user \(user) and their existing tokens would gain access beyond the "
                + "\(old.role.rawValue) role for \(old.scope)"
            info.changes.append(PendingChange(.set, "access/\(user)", text))
        }
        return info
    }

    private static func events(from old: StoredUser?, to new: StoredUser?) -> [StoredEvent] {
        guard let old, let new, !old.grant.includes(new.grant) else { return [] }
        let data = [
            "user.name": new.name, "role": new.grant.role.rawValue, "scope": new.grant.scope,
            "previous-role": old.grant.role.rawValue, "previous-scope": old.grant.scope,
        ]
        return [StoredEvent("user.access.widened", gluster: nil, data)]
    }

    private func set(_ body: UserReq, _ call: APICall, isDryRun: Bool) async throws -> (
        old: StoredUser?, new: StoredUser
    ) {
        let keepsVolumes = body.keepVolumes == true
        // The role cannot be validated until the user's volumes are known.
        let early = keepsVolumes ? UserReq(role: .viewer, volumes: body.volumes) : body
        let wanted = try StoredUser(Self.name(call), early)
        if body.role == .provisioner { try await gates.require(.provisioner) }
        let key = { (keys: StoreKeys) in keys.user(wanted.name) }
        let events = { (old: StoredUser?, new: StoredUser?) throws -> [StoreAPI.Operation] in
            try EventRecorder(mirror: local.mirror, gates: gates).adding(
                Self.events(from: old, to: new), by: call.caller.description, to: [])
        }
        let (old, new) = try await local.update(at: key, isDryRun: isDryRun, adding: events) {
            (old: StoredUser?) in
            guard old != nil || stored.count < Limits.usersMax else {
                throw GD2Error(
                    .conflict,
                    "the cluster already has the maximum of \(Limits.usersMax) users; delete one "
                        + "first"
                )
            }
            var resolved = body
            if keepsVolumes, let old { resolved.volumes = old.grant.volumes }
            var user = old ?? wanted
            user.grant = try StoredUser(wanted.name, resolved).grant
            return user
        }
        return (old, new ?? wanted)
    }

    private func createToken(_ body: UserTokenReq, _ call: APICall, isDryRun: Bool) async throws
        -> UserTokenInfo
    {
        let token = UserToken(newFor: Self.name(call))
        var added: UserTokenInfo?
        try await update(call, isDryRun: isDryRun) { user in
            try user.add(token, body, at: Date.nowMs / 1_000)
            added = user.info.tokens.last
            return user
        }
        guard var info = added else { preconditionFailure("the update did not add a token") }
        info.token = token.text
        return info
    }

    private func revokeToken(_ call: APICall, isDryRun: Bool) async throws {
        let given = call["token"].lowercased()
        // Accept the token itself, because a user who finds a leaked token may not know its ID.
        let id = UserToken(given).map { String($0.digest.prefix(12)) } ?? given
        try await update(call, isDryRun: isDryRun) { user in
            guard let index = user.tokens.firstIndex(where: { $0.id == id }) else {
                throw GD2Error(
                    .notFound,
                    "user \(user.name) has no token \(id); see glustercli user token list")
            }
            user.tokens.remove(at: index)
            return user
        }
    }

    /// Changes the user in the path, who must exist.
    private func update(
        _ call: APICall, isDryRun: Bool, _ change: (inout StoredUser) throws -> StoredUser?
    ) async throws {
        let name = Self.name(call)
        let key = { (keys: StoreKeys) in keys.user(name) }
        try await local.update(at: key, isDryRun: isDryRun) { (old: StoredUser?) in
            guard var user = old else { throw StoredUser.unknown(name) }
            return try change(&user)
        }
    }
}
