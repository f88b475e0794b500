extension API {
    public static let webLinkCreate = APIRoute<Void, WebLinkReq, WebTokenInfo>(
        "WebLinkCreate", .post, "/v1/web/links",
        "Create a single-use sign-in link for the web page.",
        defaultBody: WebLinkReq(), status: [201], access: RouteAccess(.viewer),
        traits: [.refusesKey, .besideGlusterd])
    public static let webSignIn = APIRoute<Void, Void, WebTokenInfo>(
        "WebSignIn", .post, "/v1/web/session",
        "Start a web session. Send the token from a sign-in link as the bearer token.",
        status: [201],
        access: RouteAccess(.viewer), traits: [.refusesKey, .besideGlusterd])
    public static let webSignOut = APIRoute<Void, Void, Void>(
        "WebSignOut", .delete, "/v1/web/session", "End the caller's session.", status: [204],
        access: RouteAccess(.viewer), traits: [.refusesKey, .besideGlusterd])

    public static let healthSummary = APIRoute<Void, Void, HealthSummary>(
        "HealthSummary", .get, "/v1/health/summary", "Count volumes by their health.",
        access: RouteAccess(.viewer))
    public static let samples = APIRoute<Void, Void, SamplesInfo>(
        "Samples", .get, "/v1/samples",
        "Get the recent throughput and raw capacity of all online bricks, except shared storage.",
        query: [sampleRange, .text("node", "Include only the bricks of this node.")])
    public static let volumeSamples = APIRoute<String, Void, SamplesInfo>(
        "VolumeSamples", .get, "/v1/volumes/{volume}/samples",
        "Get the recent throughput and usable capacity of a volume.", query: [sampleRange])

    private static let sampleRange = QueryParameter.text("range", "`hour` (the default) or `day`.")
}
