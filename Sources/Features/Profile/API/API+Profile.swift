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
            .number("list-cnt", "Number of files to list per brick (default and maximum: 100)."),
            .number("bs", "Block size in bytes for measuring `read-perf` or `write-perf`."),
            .number("count", "Number of `bs`-byte blocks to read or write (up to 256 MiB total)."),
        ], access: RouteAccess(.operator))
}
