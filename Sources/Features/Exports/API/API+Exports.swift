public import RESTAPI

extension API {
    public static let gatewayList = APIRoute<Void, Void, [GatewayInfo]>(
        "GatewayList", .get, "/v1/gateways", "List the NFS and SMB gateways.")
    public static let gatewayGet = APIRoute<String, Void, GatewayInfo>(
        "GatewayGet", .get, "/v1/gateways/{name}", "Get a gateway and the state of its nodes.")
    public static let gatewayCreate = APIRoute<Void, GatewayCreateReq, GatewayInfo>(
        "GatewayCreate", .post, "/v1/gateways",
        "Create a gateway, and the gluster_shared_storage volume if necessary.", status: [201])
    public static let gatewayEdit = APIRoute<String, GatewayEditReq, GatewayInfo>(
        "GatewayEdit", .post, "/v1/gateways/{name}", "Change the nodes of a gateway.")
    public static let gatewayMove = APIRoute<String, GatewayMoveReq, GatewayInfo>(
        "GatewayMove", .post, "/v1/gateways/{name}/move",
        "Move a gateway's floating IP address to another node.",
        access: RouteAccess(.operator, isScoped: false))
    public static let gatewayDelete = APIRoute<String, Void, Void>(
        "GatewayDelete", .delete, "/v1/gateways/{name}", "Delete a gateway that has no exports.",
        status: [204])

    public static let exportList = APIRoute<Void, Void, [ExportInfo]>(
        "ExportList", .get, "/v1/exports", "List the NFS and SMB exports.")
    public static let volumeExportedPaths = APIRoute<String, Void, [ExportedPath]>(
        "VolumeExportedPaths", .get, "/v1/volumes/{volume}/exported-paths",
        "List the directories of a volume that are exported over NFS or SMB.")
    public static let exportGet = APIRoute<String, Void, ExportInfo>(
        "ExportGet", .get, "/v1/exports/{name}", "Get an export.")
    public static let exportCreate = APIRoute<Void, ExportCreateReq, ExportInfo>(
        "ExportCreate", .post, "/v1/exports", "Export a volume or a directory through a gateway.",
        status: [201])
    public static let exportEdit = APIRoute<String, ExportOptions, ExportInfo>(
        "ExportEdit", .post, "/v1/exports/{name}",
        "Change the options of an export. Omitted options are unchanged.")
    public static let exportDelete = APIRoute<String, Void, Void>(
        "ExportDelete", .delete, "/v1/exports/{name}", "Delete an export, but not its files.",
        status: [204])

    // An idempotency key would store a digest of the password.
    public static let smbUserList = APIRoute<Void, Void, [SMBUserInfo]>(
        "SMBUserList", .get, "/v1/smb-users", "List the users of SMB shares.")
    public static let smbUserCreate = APIRoute<Void, SMBUserCreateReq, SMBUserInfo>(
        "SMBUserCreate", .post, "/v1/smb-users", "Create an SMB user on all gateways.",
        status: [201], traits: [.refusesKey])
    public static let smbUserEdit = APIRoute<String, SMBPasswordReq, SMBUserInfo>(
        "SMBUserEdit", .post, "/v1/smb-users/{name}",
        "Change an SMB user's password, and disconnect the user.", traits: [.refusesKey])
    public static let smbUserGroups = APIRoute<String, SMBGroupsReq, SMBUserInfo>(
        "SMBUserGroups", .post, "/v1/smb-users/{name}/groups",
        "Replace an SMB user's supplementary groups, and disconnect the user.")
    public static let smbUserDelete = APIRoute<String, Void, Void>(
        "SMBUserDelete", .delete, "/v1/smb-users/{name}", "Delete and disconnect an SMB user.",
        status: [204])
}
