import FoundationEssentials
import GD2Error
import HTTPTypes
import Hummingbird
import RESTAPI
import StoreAPI
import StoreMirror

/// Users and their tokens.
struct UserRoutes: Sendable {
    let local: LocalStore
    private static let one = "/v1/users/{user}"

    var listed: [ListedRoute] { users + tokens }

    private var stored: [KeyValue] {
        let view = local.mirror.view
        return view.identity.map { view.values.below($0.keys.users) } ?? []
    }

    private var users: [ListedRoute] {
        [
            .get("UserList", "/v1/users") { _, _ in
                try stored.sorted { $0.key < $1.key }.map {
                    try RecordCoding.decode(StoredUser.self, from: $0.value).info
                }
            },
            ListedRoute(
                name: "UserSet", method: .put, path: Self.one, request: UserReq.self,
                response: UserInfo.self
            ) { request, context in
                try Response.json(await set(request, context, isDryRun: false).new?.info)
            }.keptAround().planned { request, context in
                let (old, new) = try await set(request, context, isDryRun: true)
                guard let new, new != old else { return DryRunInfo(changes: []) }
                return try Self.plan(
                    .set, context, "would be \(new.grant.role.rawValue) of \(new.grant.scope)")
            },
            ListedRoute(name: "UserDelete", method: .delete, path: Self.one, success: [204]) {
                _, context in
                try await update(context, isDryRun: false) { _ in nil }
                return Response(status: .noContent)
            }.keptAround().planned { _, context in
                try await update(context, isDryRun: true) { _ in nil }
                return try Self.plan(.delete, context, "would be deleted with all tokens")
            },
        ]
    }

    private var tokens: [ListedRoute] {
        [
            ListedRoute(
                name: "UserTokenCreate", method: .post, path: Self.one + "/tokens",
                request: UserTokenReq.self, response: UserTokenInfo.self, success: [201],
                needsBody: false
            ) { request, context in
                try Response.json(
                    await createToken(request, context, isDryRun: false), status: .created)
            }.neverKept().planned { request, context in
                _ = try await createToken(request, context, isDryRun: true)
                return try Self.plan(.create, context, "would get a token")
            },
            ListedRoute(
                name: "UserTokenRevoke", method: .delete, path: Self.one + "/tokens/{token}",
                success: [204]
            ) { _, context in
                try await revokeToken(context, isDryRun: false)
                return Response(status: .noContent)
            }.keptAround().planned { _, context in
                try await revokeToken(context, isDryRun: true)
                return try Self.plan(.delete, context, "would lose the token")
            },
        ]
    }

    static func name(_ context: RESTContext) throws -> String {
        FeatureRoutes.decoded(try context.parameters.require("user")).lowercased()
    }

    private static func plan(_ action: PendingChange.Action, _ context: RESTContext, _ text: String)
        throws -> DryRunInfo
    {
        let name = try name(context)
        return DryRunInfo(changes: [PendingChange(action, "user/\(name)", "user \(name) \(text)")])
    }

    private func set(_ request: Request, _ context: RESTContext, isDryRun: Bool) async throws -> (
        old: StoredUser?, new: StoredUser?
    ) {
        let wanted = try await StoredUser(Self.name(context), request.value(UserReq.self))
        let key = { (keys: StoreKeys) in keys.user(wanted.name) }
        return try await local.update(at: key, isDryRun: isDryRun) { old in
            guard old != nil || stored.count < Limits.usersMax else {
                throw GD2Error(
                    .conflict, "there are \(Limits.usersMax) users already: delete one first")
            }
            var user = old ?? wanted
            user.grant = wanted.grant
            return user
        }
    }

    private func createToken(_ request: Request, _ context: RESTContext, isDryRun: Bool)
        async throws -> UserTokenInfo?
    {
        let body = try await request.value(UserTokenReq.self, absent: UserTokenReq())
        let token = UserToken(newFor: try Self.name(context))
        var info: UserTokenInfo?
        try await update(context, isDryRun: isDryRun) { user in
            try user.add(token, body, at: Date.nowMs / 1_000)
            info = user.info.tokens.last
            return user
        }
        info?.token = token.text
        return info
    }

    private func revokeToken(_ context: RESTContext, isDryRun: Bool) async throws {
        let given = try context.parameters.require("token").lowercased()
        // Accept the token itself, because a user who finds a leaked token may not know its ID.
        let id = UserToken(given).map { String($0.digest.prefix(12)) } ?? given
        try await update(context, isDryRun: isDryRun) { user in
            guard let index = user.tokens.firstIndex(where: { $0.id == id }) else {
                throw GD2Error(
                    .notFound,
                    "user \(user.name) has no token \(id): see glustercli user token list")
            }
            user.tokens.remove(at: index)
            return user
        }
    }

    /// Changes the user in the path, who must exist.
    private func update(
        _ context: RESTContext, isDryRun: Bool, _ change: (inout StoredUser) throws -> StoredUser?
    ) async throws {
        let name = try Self.name(context)
        let key = { (keys: StoreKeys) in keys.user(name) }
        try await local.update(at: key, isDryRun: isDryRun) { (old: StoredUser?) in
            guard var user = old else { throw StoredUser.unknown(name) }
            return try change(&user)
        }
    }
}
