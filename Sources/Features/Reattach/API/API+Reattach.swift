public import RESTAPI

extension API {
    public static let volumeAttach = APIRoute<String, AttachReq, Void>(
        "VolumeAttach", .post, "/v1/former-volumes/{name}/attach",
        "Restore a deleted, missing or outdated volume from the configuration saved on its nodes.",
        defaultBody: AttachReq())
    public static let volumeAbandon = APIRoute<String, AttachReq, Void>(
        "VolumeAbandon", .post, "/v1/former-volumes/{name}/abandon",
        "After restoring the store (etcd), discard the bricks added since the backup was taken.",
        defaultBody: AttachReq())
}
