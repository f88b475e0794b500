public import RESTAPI

extension API {
    public static let profileStart = APIRoute<String, Void, Void>(
        "ProfileStart", .post, "/v1/volumes/{volume}/profile/start",
        "Start collecting I/O statistics.", access: RouteAccess(.operator))
    public static let profileStop = APIRoute<String, Void, Void>(
        "ProfileStop", .post, "/v1/volumes/{volume}/profile/stop",
        "Stop collecting I/O statistics.", access: RouteAccess(.operator))
    public static let profileVolume = APIRoute<(String, String), Void, [BrickProfileInfo]>(
        "ProfileVolume", .get, "/v1/volumes/{volume}/profile/{option}",
        "Get or clear the I/O statistics of each brick.", access: RouteAccess(.operator))
    public static let volumeTop = APIRoute<(String, String), Void, [BrickTopInfo]>(
        "VolumeTop", .get, "/v1/volumes/{volume}/top/{operation}",
        "List the busiest files, measure the throughput of bricks, or clear the counters.",
        query: [
            .text("brick", "Query only this brick (`HOST:/PATH`)."),
            .number("list-cnt", "Maximum number of files for each brick, up to 100 (default)."),
            .number("bs", "Block size in bytes for measuring `read-perf` or `write-perf`."),
            .number("count", "Number of blocks to measure with `bs`, up to 256 MiB in total."),
        ], access: RouteAccess(.operator))
}
