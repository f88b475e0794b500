extension API {
    public static let requestSucceeded = APIRoute<Void, Void, Void>(
        "RequestSucceeded", .get, "/v1/requests",
        "Check whether the request with the given idempotency key has succeeded.",
        query: [.text("key", "The `Idempotency-Key` of the request. Required.")], status: [204],
        access: RouteAccess(.viewer))
    public static let jobList = APIRoute<Void, Void, [JobInfo]>(
        "JobList", .get, "/v1/jobs", "List jobs.",
        query: [
            .text("state", "List only jobs in this state, such as `running` or `failed`."),
            .text("object", "List only jobs for this object, such as `volume/NAME`."),
            .flag("active", "List only unfinished jobs."), .pageLimit, .pageStart,
        ], access: RouteAccess(.viewer))
    public static let jobShow = APIRoute<String, Void, JobInfo>(
        "JobShow", .get, "/v1/jobs/{job}", "Get a job, optionally waiting for it to finish.",
        query: [.number("wait", "Seconds to wait for the job to finish, at most 60.")],
        access: RouteAccess(.viewer))
    public static let jobCancel = APIRoute<String, Void, JobInfo>(
        "JobCancel", .post, "/v1/jobs/{job}/cancel", "Cancel a job.", status: [200, 202],
        access: RouteAccess(.operator))
}
