import Glibc
import HostSystem
import RESTAPI

/// How much of a pool a client reaches. GlusterFS reports the files of an unreachable set as
/// missing, without an error (dht-common.c, `dht_lookup_cbk` and `dht_readdirp_cbk`).
enum PoolReach: Comparable, Sendable {
    case partial
    /// Every set, but only half the replicas of one. They may have missed a change.
    case half
    /// A majority of the bricks in every set.
    case majority

    /// Blocks. The servers' view would not do, because only this client may be cut off.
    static func measure(_ root: Directory, of pool: VolumeInfo) throws -> PoolReach {
        if pool.subvols.count > 1, try !hasAllSets(root) { return .partial }
        // A replica set counts as up while one brick is.
        guard let set = pool.subvols.first, set.type == .replicate else { return .majority }
        guard
            let paths = Xattrs(descriptor: root.descriptor)
                .read("trusted.glusterfs.pathinfo", atMost: Limits.attributeBytes)
        else {
            // The paths of several hundred bricks do not fit in an attribute.
            try root.succeeded(-1, "getxattr", except: [E2BIG, ERANGE])
            return .majority
        }
        return of(pathInfo: paths.text, sets: pool.subvols.count, replicas: set.bricks.count)
    }

    /// Blocks. A disperse set is down once it cannot serve reads (`dht_vgetxattr_subvol_status`).
    static func hasAllSets(_ root: Directory) throws -> Bool {
        try root.attribute("dht.subvol.status")?.first == "1"
    }

    /// `pathInfo` lists the bricks that responded (afr-inode-read.c, `afr_getxattr_pathinfo_cbk`).
    static func of(pathInfo: String, sets: Int, replicas: Int) -> PoolReach {
        var counts: [Int] = []
        for part in pathInfo.split(whereSeparator: { $0 == "<" }) {
            if part.hasPrefix("REPLICATE:") { counts.append(0) }
            if part.hasPrefix("POSIX("), !counts.isEmpty { counts[counts.count - 1] += 1 }
        }
        guard counts.count >= sets, let least = counts.min(), least * 2 >= replicas else {
            return .partial
        }
        return least * 2 > replicas ? .majority : .half
    }
}
