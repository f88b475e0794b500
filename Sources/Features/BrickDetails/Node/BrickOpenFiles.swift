import BrickFormat
import EventLoops
import Feature
import GD2Error
import GlusterModel
import NIOCore

/// The files that a brick has open. GlusterFS 10 leaves its own list empty (client_t.c,
/// `gf_client_dump_fdtables_to_dict`), so they are read from /proc.
enum BrickOpenFiles {
    /// The limit per brick, which keeps a node's response small.
    private static let filesMax = 1_000

    static func of(_ brick: Brick, _ volume: Volume, _ node: any NodeTools) async throws(GD2Error)
        -> [String: Int]
    {
        guard
            let process = await node.processes(of: volume).first(where: {
                $0.role == .brick(brick.path)
            })
        else {
            throw GD2Error(.unavailable, "the brick is not running")
        }
        // gd2-brickd's sandbox may not read these links.
        let run = try await node.runOutside(
            "/usr/bin/find",
            [
                "/proc/\(process.pid)/fd", "-ignore_readdir_race", "-type", "l", "-printf",
                "%l\\0\\n",
            ])
        let found = await blocking(within: .seconds(3)) {
            counts(
                run.output.split(separator: "\0").map { $0.trimmingPrefix("\n") }, on: brick.path)
        }
        guard let found else { throw GD2Error(.unavailable, "the brick's disk is not responding") }
        return found
    }

    /// Counts open files by their path in the volume. A brick opens a file by GFID unless it has
    /// just created it.
    static func counts(_ targets: [Substring], on brick: BrickPath) -> [String: Int] {
        var (names, counts) = (FileNames(brick), [String: Int]())
        for target in targets where target.hasPrefix("\(brick)/") {
            var path = String(target.dropFirst("\(brick)".count))
            if path == "/.glusterfs" || path.hasPrefix("/.glusterfs/") {
                let id = String(path.split(separator: "/").last?.prefix(36) ?? "")
                guard VolumeID(id) != nil else { continue }
                path = names.path(of: id) ?? "<gfid:\(id)>"
            }
            if counts.count < filesMax || counts[path] != nil { counts[path, default: 0] += 1 }
        }
        return counts
    }
}
