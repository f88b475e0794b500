public import RESTAPI

extension API {
    public static let volumeAttach = APIRoute<String, AttachReq, Void>(
        "VolumeAttach", .post, "/v1/former-volumes/{name}/attach",
        "Restore a deleted, missing or outdated volume from the definition on its nodes.",
        defaultBody: AttachReq())
    public static let volumeAbandon = APIRoute<String, AttachReq, Void>(
        "VolumeAbandon", .post, "/v1/former-volumes/{name}/abandon",
        "Discard the changes made to a volume's configuration after the restored backup.",
        defaultBody: AttachReq())
}
