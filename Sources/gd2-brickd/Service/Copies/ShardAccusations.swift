import Glibc
import GlusterModel
import HostSystem

/// Adds `.shard` to a replica's heal index if it accuses another brick.
///
/// ``BrickAnnouncement`` sets that accusation directly, which bypasses the index. The heal of the
/// root lists `.shard` only if it has to create it on the new brick (GlusterFS
/// afr-self-heal-entry.c, `afr_selfheal_recreate_entry`). If a client was first, nothing would
/// copy the shards.
struct ShardAccusations: Sendable {
    /// `SHARD_ROOT_GFID` (GlusterFS libglusterfs/src/glusterfs/common-utils.h).
    static let directoryID = "be318638-e8a0-4c6d-977d-7a937aa84806"

    private let brick: BrickPath
    /// The attributes with which this brick accuses the others of its set.
    private let names: [String]

    init(on brick: Brick, of volume: Volume) {
        let set = volume.topology.subvolumes.first { $0.contains(brick) } ?? []
        self.brick = brick.path
        names = set.filter { $0 != brick }.map {
            "trusted.afr.\(volume.head.volfileName)-client-\($0.index)"
        }
    }

    static func list(in volume: Volume, on peer: PeerID) async {
        guard case .replicate = volume.topology.layout, volume.options["features.shard"] == "on"
        else { return }
        _ = await HealHandlers.each(of: volume, peer) { brick, _ in
            ShardAccusations(on: brick, of: volume).list()
        }
    }

    /// Blocks. A failure is only logged, and the next run tries again.
    func list() {
        guard isAccusing else { return }
        let entry = "\(brick)/.glusterfs/indices/xattrop/\(Self.directoryID)"
        let file = logged("open", entry, open(entry, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0))
        guard file >= 0 else { return }
        close(file)
        // A brick never removes an entry that was added after the heal (index.c, `_index_action`).
        if !isAccusing { logged("unlink", entry, unlink(entry)) }
    }

    private var isAccusing: Bool {
        let xattrs = Xattrs("\(brick)/.shard")
        return names.contains { xattrs.read($0, atMost: 12)?.contains { $0 != 0 } == true }
    }
}
