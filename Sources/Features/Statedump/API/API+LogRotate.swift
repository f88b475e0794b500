public import RESTAPI

extension API {
    public static let volumeLogRotate = APIRoute<String, LogRotateReq, [RotatedLogInfo]>(
        "VolumeLogRotate", .post, "/v1/volumes/{volume}/log-rotate",
        "Start new log files for a volume's bricks.", defaultBody: LogRotateReq(),
        access: RouteAccess(.operator))
}
