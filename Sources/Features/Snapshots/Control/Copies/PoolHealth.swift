import Feature
import FeatureModel
import GD2Error
import GlusterModel

/// Warns before a thin pool with snapshots fills up, which would make all its bricks fail.
enum PoolHealth {
    private static let highPercent = 80.0
    /// New snapshots are refused at or above this usage.
    static let fullPercent = 95.0

    static func finding(
        of volume: Volume, _ core: any VolumeCore
    ) async -> FeatureFinding? {
        let peers = Set(volume.topology.bricks.map(\.peer))
        var pools: [String: Double] = [:]
        var failure: String?
        for (peer, answer) in await core.query(SnapshotCalls.offers, volume.id, on: peers) {
            if case .failure(let error) = answer {
                failure =
                    "cannot check the thin pools on \(core.peerName(peer)): \(error.message)"
            }
            for offer in ((try? answer.get()) ?? [:]).values {
                guard let pool = offer.pool else { continue }
                guard let use = offer.poolUse else {
                    failure = "LVM reports no usage for thin pool \(pool) on \(core.peerName(peer))"
                    continue
                }
                guard use >= highPercent else { continue }
                pools["\(pool) on \(core.peerName(peer))"] = use
            }
        }
        guard let highest = pools.values.max() else {
            return failure.map {
                FeatureFinding(
                    code: "THIN_POOL_FILLS", isError: false, volume: volume.name, why: $0,
                    next: "check LVM on that node", command: "lvs")
            }
        }
        let uses = pools.sorted { $0.key < $1.key }.map { "\($0.key) is \(Int($0.value))% full" }
        return FeatureFinding(
            code: "THIN_POOL_FILLS", isError: highest >= fullPercent, volume: volume.name,
            why: "thin pool \(uses.joined(separator: ", "))",
            next: "extend the pool (lvextend), or delete snapshots",
            command: "glustercli snapshot list \(volume.name)")
    }
}
