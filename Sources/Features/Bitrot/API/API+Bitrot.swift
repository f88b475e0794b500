public import RESTAPI

extension API {
    public static let bitrotEnable = APIRoute<String, Void, Void>(
        "BitrotEnable", .post, "/v1/volumes/{volume}/bitrot/enable", "Enable bitrot detection.",
        access: RouteAccess(.operator))
    public static let bitrotDisable = APIRoute<String, Void, Void>(
        "BitrotDisable", .post, "/v1/volumes/{volume}/bitrot/disable", "Disable bitrot detection.",
        access: RouteAccess(.operator))
    public static let bitrotScrubOndemand = APIRoute<String, Void, Void>(
        "BitrotScrubOndemand", .post, "/v1/volumes/{volume}/bitrot/scrubondemand",
        "Start a scrub now.", access: RouteAccess(.operator))
    public static let bitrotScrubStatus = APIRoute<String, Void, ScrubStatus>(
        "BitrotScrubStatus", .get, "/v1/volumes/{volume}/bitrot/scrubstatus",
        "Get the scrub progress and the list of corrupted files.")
    public static let bitrotRepair = APIRoute<String, BitrotRepairReq, BitrotRepairInfo>(
        "BitrotRepair", .post, "/v1/volumes/{volume}/bitrot/repair",
        "Replace corrupted copies of files with good copies from the other bricks.")
}
