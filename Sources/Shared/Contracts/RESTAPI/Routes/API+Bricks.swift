extension API {
    public static let volumeExpand = APIRoute<String, VolExpandReq, VolumeInfo>(
        "VolumeExpand", .post, "/v1/volumes/{volume}/expand", "Add bricks or space to a volume.",
        traits: [.job])
    public static let volumeShrink = APIRoute<String, VolShrinkReq, VolumeInfo>(
        "VolumeShrink", .post, "/v1/volumes/{volume}/shrink", "Remove bricks from a volume.",
        traits: [.job])
    public static let volumeShrinkStart = APIRoute<String, VolShrinkReq, Void>(
        "VolumeShrinkStart", .post, "/v1/volumes/{volume}/shrink/start",
        "Start migrating files off the bricks that are to be removed.")
    public static let volumeShrinkStop = APIRoute<String, Void, Void>(
        "VolumeShrinkStop", .post, "/v1/volumes/{volume}/shrink/stop",
        "Stop migrating files off the bricks being removed, and keep those bricks.",
        query: [
            .text(
                "bricks",
                "The bricks being removed (`HOST:/PATH,...`), as an optional safety check.")
        ])
    public static let volumeShrinkStatus = APIRoute<String, Void, RebalanceStatus>(
        "VolumeShrinkStatus", .get, "/v1/volumes/{volume}/shrink",
        "Get the progress of migrating files off bricks.",
        query: [
            .text(
                "bricks",
                "The bricks being removed (`HOST:/PATH,...`), as an optional safety check.")
        ])
    public static let replaceBrick = APIRoute<String, ReplaceBrickReq, VolumeInfo>(
        "ReplaceBrick", .post, "/v1/volumes/{volume}/replacebrick",
        "Replace a brick with an empty one.", traits: [.job])
    public static let moveBrick = APIRoute<String, ReplaceBrickReq, VolumeInfo>(
        "MoveBrick", .post, "/v1/volumes/{volume}/movebrick",
        "Update a brick's host and path after you have moved its directory yourself.",
        traits: [.job])
    public static let resetBrickStart = APIRoute<String, ResetBrickReq, VolumeInfo>(
        "ResetBrickStart", .post, "/v1/volumes/{volume}/resetbrick/start",
        "Stop a brick so that its disk can be replaced.", traits: [.job])
    public static let resetBrickStop = APIRoute<String, ResetBrickReq, VolumeInfo>(
        "ResetBrickStop", .post, "/v1/volumes/{volume}/resetbrick/stop",
        "Cancel a reset-brick operation and start the brick again.", traits: [.job])
    public static let resetBrick = APIRoute<String, ResetBrickReq, VolumeInfo>(
        "ResetBrick", .post, "/v1/volumes/{volume}/resetbrick", "Finish a reset-brick operation.",
        traits: [.job])
    public static let restartBricks = APIRoute<String, Void, Void>(
        "RestartBricks", .post, "/v1/volumes/{volume}/restart-bricks",
        "Restart bricks now to apply changed brick multiplexing options, "
            + "even if this interrupts clients.",
        access: RouteAccess(.operator))
    public static let rebalanceStart = APIRoute<String, RebalanceReq, String>(
        "RebalanceStart", .post, "/v1/volumes/{volume}/rebalance/start",
        "Start a rebalance and return its ID.", defaultBody: RebalanceReq(),
        access: RouteAccess(.operator))
    public static let rebalanceStop = APIRoute<String, Void, Void>(
        "RebalanceStop", .post, "/v1/volumes/{volume}/rebalance/stop", "Stop a rebalance.",
        access: RouteAccess(.operator))
    public static let rebalanceStatus = APIRoute<String, Void, RebalanceStatus>(
        "RebalanceStatus", .get, "/v1/volumes/{volume}/rebalance",
        "Get the progress of a rebalance.",
        query: [
            .flag(
                "include-reset",
                "Report the last rebalance even if a later change, such as replace-brick, "
                    + "cleared its status.")
        ])
}
