public import RESTAPI

extension API {
    public static let devicesList = APIRoute<Void, Void, [DeviceInfo]>(
        "DevicesList", .get, "/v1/devices", "List the devices of all nodes.")
    public static let devicesInPeer = APIRoute<String, Void, [DeviceInfo]>(
        "DevicesInPeer", .get, "/v1/devices/{peer}", "List the devices of a node.")
    public static let deviceInfo = APIRoute<(String, String), Void, [DeviceInfo]>(
        "DeviceInfo", .get, "/v1/devices/{peer}/**",
        "Get a device. The response is an array with one element.")
    public static let deviceDependents = APIRoute<(String, String), Void, [DependentInfo]>(
        "DeviceDependents", .get, "/v1/device-dependents/{peer}/**",
        "List what uses a device, and how replacing or removing the device would affect it.")
    public static let diskList = APIRoute<String, Void, [String]>(
        "DiskList", .get, "/v1/disks/{peer}",
        "List the disks (not partitions) in a `/dev` subdirectory of a node.",
        query: [.text("folder", "A directory below `/dev`, such as `/dev/disk/by-id`. Required.")])
    public static let diskScan = APIRoute<Void, Void, [NodeDisks]>(
        "DiskScan", .get, "/v1/disks", "List each node's disks, and whether they are free.",
        query: [.text("peer", "List only the disks of the node with this name or ID.")])
    public static let deviceAdd = APIRoute<String, DeviceAddReq, DeviceInfo>(
        "DeviceAdd", .post, "/v1/devices/{peer}", "Add a device to a node.", status: [201])
    public static let deviceEdit = APIRoute<(String, String), DeviceEditReq, Void>(
        "DeviceEdit", .post, "/v1/devices/{peer}/**", "Change a device.")
    public static let deviceDelete = APIRoute<(String, String), Void, Void>(
        "DeviceDelete", .delete, "/v1/devices/{peer}/**", "Remove a device that has no bricks.",
        query: [
            .text(
                "after",
                "Dry runs only: plan the removal after the bricks have moved to any devices "
                    + "(`evacuate`) or to a new device (`replace`).")
        ],
        status: [204])
    public static let deviceMoveList = APIRoute<Void, Void, [DeviceMove]>(
        "DeviceMoveList", .get, "/v1/device-moves",
        "List pending brick moves between devices.")
    public static let deviceMoveStart = APIRoute<Void, DeviceMoveReq, Void>(
        "DeviceMoveStart", .post, "/v1/device-moves", "Start moving bricks to other devices.")
    public static let deviceMoveStop = APIRoute<Void, Void, Void>(
        "DeviceMoveStop", .delete, "/v1/device-moves", "Stop moving bricks.")
    public static let capacityLimitList = APIRoute<Void, Void, [CapacityLimit]>(
        "CapacityLimitList", .get, "/v1/capacity-limits", "List capacity limits.")
    public static let capacityLimitSet = APIRoute<Void, CapacityLimit, Void>(
        "CapacityLimitSet", .post, "/v1/capacity-limits",
        "Limit the total size or number of volumes that match a name or pattern.")
    public static let capacityLimitDelete = APIRoute<String, Void, Void>(
        "CapacityLimitDelete", .delete, "/v1/capacity-limits/{volumes}", "Delete a capacity limit.")
    public static let trashList = APIRoute<Void, Void, TrashInfo>(
        "TrashList", .get, "/v1/trash", "List the bricks in the trash.")
    public static let trashEmpty = APIRoute<Void, TrashEmptyReq, Void>(
        "TrashEmpty", .post, "/v1/trash/empty", "Delete bricks in the trash permanently.",
        defaultBody: TrashEmptyReq())
    public static let trashConfigure = APIRoute<Void, TrashConfig, Void>(
        "TrashConfigure", .post, "/v1/trash/config", "Set how long bricks stay in the trash.")
}
