public import RESTAPI

extension API {
    public static let snapshotConfigSet = APIRoute<Void, SnapConfigReq, Void>(
        "SnapshotConfigSet", .post, "/v1/snapshots/config", "Change the snapshot settings.")
    public static let snapshotConfigReset = APIRoute<Void, Void, Void>(
        "SnapshotConfigReset", .delete, "/v1/snapshots/config",
        "Reset the cluster's snapshot settings.")
    public static let snapshotConfigGet = APIRoute<Void, Void, SnapConfig>(
        "SnapshotConfigGet", .get, "/v1/snapshots/config", "Get the snapshot settings.",
        access: RouteAccess(.viewer))
    public static let snapshotListAll = APIRoute<Void, Void, [SnapList]>(
        "SnapshotListAll", .get, "/v1/snapshots", "List snapshots by volume.",
        query: [.text("volume", "List only the snapshots of this volume.")],
        access: RouteAccess(.viewer))
    public static let snapshotCreate = APIRoute<Void, SnapCreateReq, SnapInfo>(
        "SnapshotCreate", .post, "/v1/snapshots", "Take a snapshot of a volume.", status: [201],
        access: RouteAccess(.operator))
    public static let snapshotInfo = APIRoute<String, Void, SnapInfo>(
        "SnapshotInfo", .get, "/v1/snapshots/{snapshot}", "Get a snapshot.",
        access: RouteAccess(.viewer))
    public static let snapshotDelete = APIRoute<String, Void, Void>(
        "SnapshotDelete", .delete, "/v1/snapshots/{snapshot}", "Delete a snapshot.", status: [204],
        access: RouteAccess(.operator))
    public static let snapshotActivate = APIRoute<String, SnapActivateReq, SnapInfo>(
        "SnapshotActivate", .post, "/v1/snapshots/{snapshot}/activate",
        "Activate a snapshot so that clients can mount it.",
        defaultBody: SnapActivateReq(force: nil), access: RouteAccess(.operator))
    public static let snapshotDeactivate = APIRoute<String, SnapActivateReq, SnapInfo>(
        "SnapshotDeactivate", .post, "/v1/snapshots/{snapshot}/deactivate",
        "Deactivate a snapshot.", defaultBody: SnapActivateReq(force: nil),
        access: RouteAccess(.operator))
    public static let snapshotStatus = APIRoute<String, Void, SnapStatus>(
        "SnapshotStatus", .get, "/v1/snapshots/{snapshot}/status",
        "Get the status of a snapshot's bricks.", access: RouteAccess(.viewer))
    public static let snapshotClone = APIRoute<String, SnapCloneReq, VolumeInfo>(
        "SnapshotClone", .post, "/v1/snapshots/{snapshot}/clone",
        "Create a writable volume from a snapshot.", status: [201], access: RouteAccess(.admin))
    public static let snapshotRestore = APIRoute<String, SnapRestoreReq, VolumeInfo>(
        "SnapshotRestore", .post, "/v1/snapshots/{snapshot}/restore",
        "Restore a stopped volume from a snapshot.", defaultBody: SnapRestoreReq(),
        access: RouteAccess(.admin))
    public static let snapshotScheduleList = APIRoute<Void, Void, [SnapSchedule]>(
        "SnapshotScheduleList", .get, "/v1/snapshot-schedules", "List snapshot schedules.",
        query: [.text("volume", "List only the schedules of this volume.")],
        access: RouteAccess(.viewer))
    public static let snapshotScheduleSet = APIRoute<Void, SnapSchedule, SnapSchedule>(
        "SnapshotScheduleSet", .post, "/v1/snapshot-schedules",
        "Create or change a snapshot schedule.", access: RouteAccess(.operator))
    public static let snapshotScheduleDelete = APIRoute<(String, String), Void, Void>(
        "SnapshotScheduleDelete", .delete, "/v1/snapshot-schedules/{volume}/{schedule}",
        "Delete a snapshot schedule.", status: [204], access: RouteAccess(.operator))
    public static let barrierEnable = APIRoute<String, Void, Void>(
        "BarrierEnable", .post, "/v1/volumes/{volume}/barrier/enable",
        "Enable the write barrier on a volume's bricks.",
        query: [
            .text(
                "exclusive",
                "If `true`, fail if the write barrier is already enabled. "
                    + "By default, enabling it again restarts its timeout.")
        ], access: RouteAccess(.operator))
    public static let barrierDisable = APIRoute<String, Void, Void>(
        "BarrierDisable", .post, "/v1/volumes/{volume}/barrier/disable",
        "Disable the write barrier on a volume's bricks.", access: RouteAccess(.operator))
}
