public import RESTAPI

extension API {
    public static let blockList = APIRoute<String, Void, [BlockVolumeInfo]>(
        "BlockList", .get, "/v1/blockvolumes/{provider}", "List block volumes.")
    public static let blockGet = APIRoute<(String, String), Void, BlockVolumeInfo>(
        "BlockGet", .get, "/v1/blockvolumes/{provider}/{name}", "Get a block volume.")
    public static let blockCreate = APIRoute<String, BlockVolumeCreateReq, BlockVolumeInfo>(
        "BlockCreate", .post, "/v1/blockvolumes/{provider}", "Create a block volume.", status: [201]
    )
    public static let blockDelete = APIRoute<(String, String), Void, Void>(
        "BlockDelete", .delete, "/v1/blockvolumes/{provider}/{name}", "Delete a block volume.",
        status: [204])
}
