import CLinux
import EventLoopTasks
import Feature
import GD2Error
import Glibc
import GlusterModel
import NIOCore

/// With a single set, DHT passes calls through and gives the root no layout (GlusterFS
/// xlators/cluster/dht/src/dht-helper.c, `dht_init_subvolumes`). When a second set is added, DHT
/// then hides directories and sets the root to mode 000, because it takes the owner and mode from a
/// brick with a layout (dht-common.c, `dht_revalidate_cbk`). Setting it first prevents both.
enum RootLayout {
    private static let attribute = "trusted.glusterfs.dht"
    /// Commit hash, hash type, and the first and last hash: the whole range (dht-layout.c,
    /// `dht_disk_layout_extract`).
    private static let wholeRange: [UInt8] = [
        0, 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, 0, 255, 255, 255, 255,
    ]
    private static let diskWait = TimeAmount.seconds(5)

    /// Gives the root of each of the node's bricks a layout, unless it has one.
    static let question = NodeQuestion<VolumeID, Bool>("layout.set-root")

    static let answer = NodeAnswer(question) { id, node throws(GD2Error) in
        let volume = try await node.knownVolume(id)
        guard volume.topology.subvolumes.count == 1 else { return false }
        for brick in volume.bricks(of: node.peer) {
            let code = await blocking(within: diskWait) { set(on: "\(brick.path)") } ?? ETIMEDOUT
            guard code != 0 else { continue }
            throw GD2Error(
                .unavailable, "cannot write to \(brick.path): \(String(cString: strerror(code)))")
        }
        return true
    }

    /// Returns 0 or an error number. A directory that is not a brick is skipped, since its disk is
    /// probably not mounted. It gets the layout when it is healed.
    static func set(on root: String) -> Int32 {
        guard getxattr(root, "trusted.glusterfs.volume-id", nil, 0) >= 0 else {
            return errno == ENODATA || errno == ENOENT ? 0 : errno
        }
        let result = setxattr(root, attribute, wholeRange, wholeRange.count, Int32(XATTR_CREATE))
        return result == 0 || errno == EEXIST ? 0 : errno
    }
}
