import Disks
import EventLoops
import Feature
import FeatureModel
import GD2Error
import Glibc
import GlusterModel
import HostSystem
import NIOCore

/// Sets the position that gsyncd keeps in extended attributes of each brick.
enum SyncTimeHandlers {
    /// gsyncd replays changelogs starting at `stime` (resource.py: two big-endian numbers). Without
    /// `stime`, it would compare directories and miss deletions and renames.
    static let seed = NodeHandler(GeoCalls.seed) { seed, node throws(GD2Error) in
        for brick in try await node.knownVolume(seed.volume).bricks(of: node.peer) {
            let name = "trusted.glusterfs.\(seed.volume).\(seed.remote).stime"
            let time = (UInt64(clamping: ChangelogIndex.began(on: brick) ?? 0) << 32).bigEndian
            guard time != 0 else {
                throw GD2Error(
                    .conflict,
                    "brick \(brick.path) has no changelogs, so the changes made since the "
                        + "failover cannot be identified")
            }
            // gsyncd would find no history, and compare directories instead.
            guard !ChangelogIndex(of: brick).isEmpty else {
                throw GD2Error(
                    .conflict,
                    "brick \(brick.path) has not finished writing its first changelog "
                        + "since the failover; try again in 15 seconds"
                )
            }
            let value = withUnsafeBytes(of: time) { Array($0) }
            guard Xattrs("\(brick.path)").set(name, to: value) else {
                let cause = String(cString: strerror(errno))
                throw GD2Error(.conflict, "cannot write to brick \(brick.path): \(cause)")
            }
        }
        return true
    }

    static let filled = NodeHandler(GeoCalls.filled) { id, node throws(GD2Error) in
        let volume = try await node.knownVolume(id)
        var indices = await node.onlineBricks(of: volume)
        for brick in volume.bricks(of: node.peer) where try pathExists(brick.path.unfilledFile) {
            indices.remove(brick.index)
        }
        return indices
    }

    static let history = NodeHandler(GeoCalls.history) { id, node throws(GD2Error) in
        let volume = try await node.knownVolume(id)
        let online = await node.onlineBricks(of: volume)
        var indices: [String: Set<Int>] = [:]
        for brick in volume.bricks(of: node.peer) where online.contains(brick.index) {
            for remote in GeoSessions(of: volume).all.map(\.volumeID) {
                let name = "trusted.glusterfs.\(id).\(remote).stime"
                guard await blocking(within: diskWait, { hasHistory(brick, since: name) }) == true
                else { continue }
                indices[remote, default: []].insert(brick.index)
            }
        }
        return indices
    }

    private static let diskWait = TimeAmount.seconds(2)

    private static func hasHistory(_ brick: Brick, since attribute: String) -> Bool {
        let position = Xattrs("\(brick.path)").read(attribute, atMost: 8) ?? []
        let seconds: Int = position.prefix(4).reduce(0) { $0 << 8 | Int($1) }
        return ChangelogIndex.began(on: brick).map { $0 <= seconds } == true
    }

    /// A zero time makes gsyncd compare all files (GlusterFS
    /// geo-replication/syncdaemon/subcmds.py, `subcmd_delete`).
    static let reset = NodeHandler(GeoCalls.resetSyncTime) { reset, node throws(GD2Error) in
        let prefix = "trusted.glusterfs.\(reset.volume).\(reset.remote)"
        let volume = try await node.knownVolume(reset.volume)
        for brick in volume.bricks(of: node.peer) {
            let root = "\(brick.path)"
            let (xattrs, zero) = (Xattrs(root), [UInt8](repeating: 0, count: 8))
            guard xattrs.set(prefix + ".stime", to: zero, mode: .replace) || errno == ENODATA,
                xattrs.remove(prefix + ".entry_stime") || errno == ENODATA
            else {
                let cause = String(cString: strerror(errno))
                throw GD2Error(.unavailable, "cannot write to brick \(root): \(cause)")
            }
            // An earlier session's status file would show the new session as up to date.
            guard let session = reset.session else { continue }
            let status = SessionFiles(volume, node.directories).status(of: session, brick)
            guard unlink(status) == 0 || errno == ENOENT else {
                let cause = String(cString: strerror(errno))
                throw GD2Error(.unavailable, "cannot delete \(status): \(cause)")
            }
        }
        return true
    }
}
