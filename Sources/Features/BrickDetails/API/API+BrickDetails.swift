public import RESTAPI

extension API {
    public static let brickDetails = APIRoute<(String, String), Void, [BrickDetail]>(
        "BrickDetails", .get, "/v1/volumes/{volume}/status/{part}",
        "Get each brick's `files`, `memory`, `clients`, `inodes`, `calls` or `open` files.",
        query: [
            .text(
                "daemon",
                "Get `memory` or `calls` of `shd`, `quotad` or `snapd` on each node instead.")
        ])
    public static let volumeDaemons = APIRoute<String, Void, [DaemonInfo]>(
        "VolumeDaemons", .get, "/v1/volumes/{volume}/daemons",
        "List the daemons of a volume on each node.")
}
