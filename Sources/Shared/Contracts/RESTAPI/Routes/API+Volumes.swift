extension API {
    public static let volumeList = APIRoute<Void, Void, [VolumeInfo]>(
        "VolumeList", .get, "/v1/volumes", "List volumes.",
        query: [
            .metadataKey, .metadataValue, .pageLimit, .pageStart,
            .flag("complete", "Return 403 if a rename has hidden a matching volume from the user."),
        ], access: RouteAccess(.viewer))
    public static let volumeInfo = APIRoute<String, Void, VolumeInfo>(
        "VolumeInfo", .get, "/v1/volumes/{volume}", "Get a volume.")
    public static let volumeBricksStatus = APIRoute<String, Void, [BrickStatus]>(
        "VolumeBricksStatus", .get, "/v1/volumes/{volume}/bricks",
        "Get the status of a volume's bricks.")
    public static let volumeClients = APIRoute<String, Void, [ClientInfo]>(
        "VolumeClients", .get, "/v1/volumes/{volume}/clients",
        "List the connected clients that fetched the volume's volfile from this node.")
    public static let volumeStatus = APIRoute<String, Void, VolumeStatus>(
        "VolumeStatus", .get, "/v1/volumes/{volume}/status", "Get the status and size of a volume.")
    public static let volumeDependents = APIRoute<String, Void, [DependentInfo]>(
        "VolumeDependents", .get, "/v1/volumes/{volume}/dependents",
        "List what uses a volume, and the effect of each kind of change.")
    public static let volumeAccess = APIRoute<String, Void, [AccessInfo]>(
        "VolumeAccess", .get, "/v1/volumes/{volume}/access",
        "List every way to reach a volume's files.", access: RouteAccess(.admin, isScoped: false))
    public static let volumeCreate = APIRoute<Void, VolCreateReq, VolumeInfo>(
        "VolumeCreate", .post, "/v1/volumes", "Create a volume.", status: [201],
        access: RouteAccess(.admin), traits: [.job])
    public static let volumeCapacity = APIRoute<Void, Void, CapacityInfo>(
        "VolumeCapacity", .get, "/v1/capacity",
        "Estimate the space available on gd2-managed devices for a new volume.",
        query: [
            .text("volume", "Name of the new volume. Determines which capacity limits apply."),
            .number("bricks", "Number of bricks in each replica or disperse set. Defaults to 1."),
            .number("data-bricks", "Number of data bricks in a disperse set. Defaults to 1."),
            .text("provisioner", "Include only devices of this type."),
            .text(
                "device-tags", "Include only devices that have all these tags (comma-separated)."),
            .text("zones", "Include only devices in these zones (comma-separated)."),
            .flag("snapshot", "Include only devices that support snapshots."),
        ], access: RouteAccess(.viewer))
    public static let volumeDelete = APIRoute<String, Void, Void>(
        "VolumeDelete", .delete, "/v1/volumes/{volume}", "Delete a stopped volume.", status: [204],
        traits: [.job])
    public static let volumeStart = APIRoute<String, VolumeStartReq, VolumeInfo>(
        "VolumeStart", .post, "/v1/volumes/{volume}/start", "Start a volume.",
        defaultBody: VolumeStartReq(), access: RouteAccess(.operator), traits: [.job])
    public static let volumeStop = APIRoute<String, VolumeStopReq, VolumeInfo>(
        "VolumeStop", .post, "/v1/volumes/{volume}/stop", "Stop a volume.",
        defaultBody: VolumeStopReq(), access: RouteAccess(.operator), traits: [.job])
    public static let volumeRename = APIRoute<String, VolRenameReq, VolumeInfo>(
        "VolumeRename", .post, "/v1/volumes/{volume}/rename", "Rename a volume.", traits: [.job])
    public static let editVolume = APIRoute<String, VolEditReq, VolumeInfo>(
        "EditVolume", .post, "/v1/volumes/{volume}/edit", "Change the metadata of a volume.",
        access: RouteAccess(.operator))
    public static let volfileProblems = APIRoute<String, Void, [VolfileProblem]>(
        "VolfileProblems", .get, "/v1/volumes/{volume}/volfile-problems",
        "List the bricks and daemons that may not have applied a volume's current options.")
}
