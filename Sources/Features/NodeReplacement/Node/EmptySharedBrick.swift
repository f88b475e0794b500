import EventLoops
import Feature
import FeatureModel
import GD2Error
import Glibc
import GlusterModel
import HostSystem
import NIOCore

/// Creates this node's brick of shared storage, unless its directory exists.
enum EmptySharedBrick {
    static let handler = NodeHandler(NodeReplacementCalls.recreateSharedBrick) {
        id, node throws(GD2Error) in
        guard let volume = await node.volume(id), volume.isSharedStorage else {
            throw GD2Error(.unavailable, "gd2-brickd has not loaded the cluster's volumes yet")
        }
        // A brick at any other path may be on a data disk that is not mounted.
        let path = node.directories.gluster + "/ss_brick"
        guard volume.allBricks(of: node.peer).contains(where: { "\($0.path)" == path }) else {
            return false
        }
        let code = await blocking(within: .seconds(3)) { () -> Int32 in create(path, for: id) }
        guard code == 0 else {
            throw GD2Error(.unavailable, String(cString: strerror(code ?? ETIMEDOUT)))
        }
        return true
    }

    /// Returns 0 or an error number. The directory gets its name only when it is complete.
    private static func create(_ path: String, for volume: VolumeID) -> Int32 {
        if access(path, F_OK) == 0 { return 0 }
        let staged = "\(path).gd2-\(volume)"
        guard errno == ENOENT, mkdir(staged, 0o755) == 0 || errno == EEXIST,
            chmod(staged, 0o755) == 0,
            mkdir(staged + "/.glusterfs", 0o600) == 0 || errno == EEXIST,
            Xattrs(staged).set("trusted.glusterfs.volume-id", to: volume.bytes),
            rename(staged, path) == 0
        else { return errno }
        return 0
    }
}
