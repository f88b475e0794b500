package import Feature
import FeatureModel
package import GD2Error
package import GlusterModel
package import Transaction

/// Without sharding, a volume on reused bricks returns only the first shard of each file. The block
/// size need not match, because each file records its own (GlusterFS
/// xlators/features/shard/src/shard.h, `GF_XATTR_SHARD_BLOCK_SIZE`).
package enum ReusedShards {
    package static let option = "features.shard"

    /// Whether a new volume could have shards that it would ignore.
    package static func mayExist(in volume: Volume, _ flags: BrickFlags) -> Bool {
        (flags.reuseBricks || flags.force) && volume.options[option] != "on"
            && volume.topology.capacity == nil
    }

    /// Throws if there are shards and the request disables sharding. A node that does not respond
    /// here checks its directories in the step (`SalvageCalls.unsharded`).
    package static func exist(in volume: Volume, _ flags: BrickFlags, _ core: any VolumeCore)
        async throws(GD2Error) -> Bool
    {
        guard mayExist(in: volume, flags) else { return false }
        let byNode = Array(Dictionary(grouping: volume.topology.bricks, by: \.peer))
        let nodes: [PeerID] = await byNode.gather { peer, bricks -> [PeerID] in
            let answer = await core.query(SalvageCalls.hasShards, bricks, on: [peer])[peer]
            return (try? answer?.get()) == true ? [peer] : []
        }
        guard let node = nodes.min() else { return false }
        guard volume.options[option] == nil else {
            throw GD2Error(
                .conflict,
                "cannot create volume \(volume.name): its bricks on \(core.peerName(node)) contain "
                    + "shards, so large files would appear truncated; do not disable \(option)")
        }
        return true
    }
}
