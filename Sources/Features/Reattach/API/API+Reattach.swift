public import RESTAPI

extension API {
    public static let volumeAttach = APIRoute<String, AttachReq, Void>(
        "VolumeAttach", .post, "/v1/former-volumes/{name}/attach",
        "Recover a deleted, missing or outdated volume from the settings saved on its nodes.",
        defaultBody: AttachReq())
    public static let volumeAbandon = APIRoute<String, AttachReq, Void>(
        "VolumeAbandon", .post, "/v1/former-volumes/{name}/abandon",
        "Discard a volume's bricks that are missing from a restored cluster configuration.",
        defaultBody: AttachReq())
}
