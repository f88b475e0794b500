extension API {
    public static let optionCatalogue = APIRoute<Void, Void, [VolumeOptionInfo]>(
        "OptionCatalogue", .get, "/v1/options",
        "List all volume and cluster options with their defaults.", access: RouteAccess(.viewer))
    public static let volumeOptions = APIRoute<String, VolOptionReq, VolumeInfo>(
        "VolumeOptions", .post, "/v1/volumes/{volume}/options", "Set options of a volume.",
        access: RouteAccess(.operator))
    public static let volumeReset = APIRoute<String, VolOptionResetReq, VolumeInfo>(
        "VolumeReset", .delete, "/v1/volumes/{volume}/options", "Reset options of a volume.",
        defaultBody: VolOptionResetReq(all: true), access: RouteAccess(.operator))
    public static let volumeOptionsGet = APIRoute<String, Void, [VolumeOptionInfo]>(
        "VolumeOptionsGet", .get, "/v1/volumes/{volume}/options", "List the options of a volume.")
    public static let volumeOptionGet = APIRoute<(String, String), Void, VolumeOptionInfo>(
        "VolumeOptionGet", .get, "/v1/volumes/{volume}/options/**", "Get one option of a volume.")
    public static let setClusterOptions = APIRoute<Void, VolOptionReq, [String: String]>(
        "SetClusterOptions", .post, "/v1/cluster/options", "Set cluster options.")
    public static let resetClusterOptions = APIRoute<Void, VolOptionResetReq, [String: String]>(
        "ResetClusterOptions", .delete, "/v1/cluster/options", "Reset cluster options.",
        defaultBody: VolOptionResetReq(all: true))
    public static let getClusterOption = APIRoute<String, Void, VolumeOptionInfo>(
        "GetClusterOption", .get, "/v1/cluster/options/**", "Get one cluster option.")
    public static let getClusterOptions = APIRoute<Void, Void, [VolumeOptionInfo]>(
        "GetClusterOptions", .get, "/v1/cluster/options", "List the cluster options.")
    public static let optionGroupList = APIRoute<Void, Void, [OptionGroupInfo]>(
        "OptionGroupList", .get, "/v1/volumes/options-group", "List option groups.",
        access: RouteAccess(.viewer))
    public static let optionGroupCreate = APIRoute<Void, OptionGroupInfo, OptionGroupInfo>(
        "OptionGroupCreate", .post, "/v1/volumes/options-group", "Create an option group.")
    public static let optionGroupDelete = APIRoute<String, Void, Void>(
        "OptionGroupDelete", .delete, "/v1/volumes/options-group/{group}",
        "Delete an option group.", status: [204])
}
