public import RESTAPI

extension API {
    public static let brickDetails = APIRoute<(String, String), Void, [BrickDetail]>(
        "BrickDetails", .get, "/v1/volumes/{volume}/status/{part}",
        "Get brick details: `files`, `memory`, `clients`, `inodes`, `calls` or `open`.",
        query: [
            .text(
                "daemon",
                "The daemon to query: `shd`, `quotad` or `snapd`. "
                    + "Applies only when `part` is `memory` or `calls`.")
        ])
    public static let volumeDaemons = APIRoute<String, Void, [DaemonInfo]>(
        "VolumeDaemons", .get, "/v1/volumes/{volume}/daemons",
        "List the daemons of a volume on each node.")
}
