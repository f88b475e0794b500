public import RESTAPI

extension API {
    public static let volumeRecover = APIRoute<Void, VolumeRecoverReq, VolumeRecoverInfo>(
        "VolumeRecover", .post, "/v1/lost-volumes/recover",
        "Find volumes on the nodes' disks, and attach them to the cluster.",
        defaultBody: VolumeRecoverReq())
}
