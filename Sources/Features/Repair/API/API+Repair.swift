public import RESTAPI

extension API {
    public static let repairStatus = APIRoute<Void, Void, RepairInfo>(
        "RepairStatus", .get, "/v1/repair", "Get the state of automatic repair.")
    public static let repairPlan = APIRoute<Void, Void, RepairPlanInfo>(
        "RepairPlan", .get, "/v1/repair/plan",
        "List the bricks that automatic repair would rebuild. Also works while repair is disabled.")
    public static let repairEnable = APIRoute<Void, RepairConfig, Void>(
        "RepairEnable", .post, "/v1/repair/enable",
        "Enable automatic repair, or change its settings.")
    public static let repairDisable = APIRoute<Void, Void, Void>(
        "RepairDisable", .post, "/v1/repair/disable", "Disable automatic repair.")
    public static let whatIf = APIRoute<Void, Void, WhatIfInfo>(
        "WhatIf", .get, "/v1/what-if",
        "List the started volumes that the failure of a node, zone or device would affect.",
        query: [
            .text("node", "ID, name or address of the node whose failure to simulate."),
            .text("device", "Path of the device whose failure to simulate. Requires `node`."),
            .text("zone", "Zone whose failure to simulate. Cannot be combined with `node`."),
        ], access: RouteAccess(.viewer))
}
