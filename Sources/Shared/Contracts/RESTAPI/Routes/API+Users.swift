extension API {
    public static let userList = APIRoute<Void, Void, [UserInfo]>(
        "UserList", .get, "/v1/users", "List users.", access: RouteAccess(.admin, isScoped: false))
    public static let userSet = APIRoute<String, UserReq, UserInfo>(
        "UserSet", .put, "/v1/users/{user}", "Create or change a user.")
    public static let userDelete = APIRoute<String, Void, Void>(
        "UserDelete", .delete, "/v1/users/{user}", "Delete a user.", status: [204])
    public static let userTokenCreate = APIRoute<String, UserTokenReq, UserTokenInfo>(
        "UserTokenCreate", .post, "/v1/users/{user}/tokens", "Create a token for a user.",
        defaultBody: UserTokenReq(), status: [201], traits: [.refusesKey])
    public static let userTokenRevoke = APIRoute<(String, String), Void, Void>(
        "UserTokenRevoke", .delete, "/v1/users/{user}/tokens/{token}", "Revoke a token of a user.",
        status: [204])
    public static let permissions = APIRoute<Void, Void, PermissionsInfo>(
        "Permissions", .get, "/v1/permissions",
        "List all operations, and whether a user may call each one.",
        query: [
            .text(
                "user",
                "Check the named user's permissions. Requires a cluster-wide admin role."),
            .text("volume", "Check the user's permissions on the named volume."),
        ], access: RouteAccess(.viewer))
    public static let auditList = APIRoute<Void, Void, [AuditInfo]>(
        "AuditList", .get, "/v1/audit", "List audit records, newest first.",
        query: [
            .text("user", "List only the requests of this user."),
            .text("object", "List only records for this object, such as `volume/NAME`."),
            .text("action", "List only records of this API operation, such as `VolumeStop`."),
            .text("result", "Filter records by result: `begun`, `done`, `failed` or `denied`."),
            .text("since", "List only records at or after this time (RFC 3339)."),
            .number("limit", "Maximum number of records. Defaults to 100; 0 means no limit."),
            .pageStart,
        ], access: RouteAccess(.admin))
}
