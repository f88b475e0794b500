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
        "List the started volumes that would be affected if a node, zone or device failed.",
        query: [
            .text("node", "Predict the effect of losing this node (ID, name or address)."),
            .text(
                "device",
                "Predict the effect of losing the device at this path. Requires "
                    + "`node`."),
            .text(
                "zone",
                "Predict the effect of losing this zone. Cannot be combined with "
                    + "`node`."),
        ], access: RouteAccess(.viewer))
}
