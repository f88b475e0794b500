public import RESTAPI

extension API {
    public static let volumeStatedump = APIRoute<String, VolStatedumpReq, [StatedumpInfo]>(
        "VolumeStatedump", .post, "/v1/volumes/{volume}/statedump",
        "Write statedumps of a volume's processes.", defaultBody: VolStatedumpReq(bricks: true),
        access: RouteAccess(.operator))
}
