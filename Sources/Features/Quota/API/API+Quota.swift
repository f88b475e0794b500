public import RESTAPI

extension API {
    public static let quotaEnable = APIRoute<String, Void, Void>(
        "QuotaEnable", .post, "/v1/quota/{volume}", "Enable quota.", access: RouteAccess(.operator))
    public static let quotaDisable = APIRoute<String, Void, Void>(
        "QuotaDisable", .delete, "/v1/quota/{volume}", "Disable quota and remove all limits.",
        access: RouteAccess(.operator))
    public static let quotaStatus = APIRoute<String, Void, QuotaStatus>(
        "QuotaStatus", .get, "/v1/quota/{volume}",
        "Get the quota status, including the progress of the initial usage scan.")
    public static let quotaList = APIRoute<String, Void, [DirectoryUsage]>(
        "QuotaList", .get, "/v1/quota/{volume}/limit",
        "List directories with their limits and usage.",
        query: [
            .text("path", "List only this directory, even if it has no limit."),
            .text("show", "With `paths`, list only the paths and GFIDs. This needs no bricks."),
        ])
    public static let quotaLimit = APIRoute<String, QuotaLimitReq, Void>(
        "QuotaLimit", .post, "/v1/quota/{volume}/limit", "Set the limits of a directory.",
        access: RouteAccess(.operator))
    public static let quotaRemove = APIRoute<String, Void, Void>(
        "QuotaRemove", .delete, "/v1/quota/{volume}/limit", "Remove the limits of a directory.",
        query: [
            .text("path", "Path of the directory from the root of the volume. Required."),
            .text("type", "Remove only the `size` or the `objects` limit instead of both."),
        ], access: RouteAccess(.operator))
}
