public import RESTAPI

extension API {
    public static let volumeAttach = APIRoute<String, AttachReq, Void>(
        "VolumeAttach", .post, "/v1/former-volumes/{name}/attach",
        "Restore a volume's deleted, missing or outdated configuration from its nodes' copies.",
        defaultBody: AttachReq())
    public static let volumeAbandon = APIRoute<String, AttachReq, Void>(
        "VolumeAbandon", .post, "/v1/former-volumes/{name}/abandon",
        "Discard only those bricks that the restored configuration does not list for a volume.",
        defaultBody: AttachReq())
}
