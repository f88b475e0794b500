import BrickFormat
import EventLoops
import Feature
import FeatureModel
import GD2Error
import Glibc
import GlusterModel
import HostSystem

/// Finds the directories with limits on a brick. Each directory has a symbolic link
/// `.glusterfs/XX/YY/GFID` (GlusterFS posix-handle.c).
enum LimitScan {
    private static let pageTime = Duration.seconds(2)
    private static let limitsPerPage = 200

    static let handler = NodeHandler(LimitCalls.scan) { scan, node throws(GD2Error) in
        let volume = try await node.knownVolume(scan.volume)
        guard let brick = volume.bricks(of: node.peer).first(where: { $0.id == scan.brick }) else {
            throw GD2Error(.notFound, "the brick is no longer part of volume \(volume.name)")
        }
        return try await read(brick.path, from: max(0, scan.start), version: volume.quotaVersion)
    }

    private static func read(_ brick: BrickPath, from start: Int, version: Int)
        async throws(GD2Error) -> LimitCalls.ScanPage
    {
        let found = await blocking(within: LimitHandlers.diskWait) {
            Result { () throws(FileError) in try page(of: brick, from: start, version: version) }
        }
        switch found {
        case .success(let result)?: return result
        case .failure(let error)?: throw GD2Error(.unavailable, "\(error)")
        case nil: throw GD2Error(.timedOut, "the disk is not responding")
        }
    }

    private static func page(of brick: BrickPath, from start: Int, version: Int) throws(FileError)
        -> LimitCalls.ScanPage
    {
        let directories = BrickDirectories(brick)
        let end = ContinuousClock.now + pageTime
        var page = LimitCalls.ScanPage(next: start)
        while page.next < LimitCalls.Scan.buckets, page.limits.count < limitsPerPage {
            for gfid in try links(in: page.next, of: brick) {
                // A link can be stale, and a user's symbolic link can imitate one.
                guard let limits = directories.limits(of: gfid, version: version),
                    !limits.path.split(separator: "/").contains(".."),
                    try directories.gfid(of: limits.path) == gfid
                else { continue }
                page.limits[gfid] = limits
            }
            page.next += 1
            if ContinuousClock.now >= end { break }
        }
        // This fails for an empty mount point, which must not pass for a brick without limits.
        _ = try directories.gfid(of: "/")
        return page
    }

    private static func links(in bucket: Int, of brick: BrickPath) throws(FileError) -> [String] {
        let digits = String(LimitCalls.Scan.buckets + bucket, radix: 16).dropFirst()
        let path = "\(brick)/.glusterfs/\(digits.prefix(2))/\(digits.suffix(2))"
        guard let reader = DirectoryReader(path) else {
            guard errno == ENOENT else { throw FileError(path, "opendir", errno) }
            return []
        }
        let names: [String] = reader.filter { $0.type != DT_REG }.map(\.text)
        if reader.hasFailed() { throw FileError(path, "readdir", errno) }
        return names
    }
}
