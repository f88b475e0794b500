public import RESTAPI

extension API {
    public static let rolloutStatus = APIRoute<Void, Void, RolloutInfo>(
        "RolloutStatus", .get, "/v1/rollout", "Get the progress of the rolling GlusterFS upgrade.")
    public static let rolloutStart = APIRoute<Void, Void, Void>(
        "RolloutStart", .post, "/v1/rollout/start", "Start upgrading GlusterFS, one node at a time."
    )
    public static let rolloutPause = APIRoute<Void, Void, Void>(
        "RolloutPause", .post, "/v1/rollout/pause", "Pause the rollout.")
    public static let rolloutResume = APIRoute<Void, Void, Void>(
        "RolloutResume", .post, "/v1/rollout/resume", "Resume the rollout.")
    public static let rolloutStop = APIRoute<Void, Void, Void>(
        "RolloutStop", .post, "/v1/rollout/stop", "Stop the rollout.")
}
