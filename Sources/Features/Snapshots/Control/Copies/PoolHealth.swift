import Feature
import FeatureModel
import Formats
import GD2Error
import GlusterModel

/// Warns before a thin pool with snapshots fills up, which would make all its bricks fail.
enum PoolHealth {
    private struct Pool {
        var name: String
        var node: String
        var percent: Double
        var growth: PoolGrowth?
    }

    /// New snapshots are refused at or above this usage.
    static let fullPercent = 95.0

    /// Skips the nodes in `down`, and the pools of devices, which `DeviceHealth` reports.
    static func finding(
        of volume: Volume, skipping down: Set<PeerID>, _ core: any VolumeCore
    ) async -> FeatureFinding? {
        let bricks = volume.topology.bricks.filter { $0.space == nil && !down.contains($0.peer) }
        guard !bricks.isEmpty else { return nil }
        let answers = await core.query(SnapshotCalls.offers, volume.id, on: Set(bricks.map(\.peer)))
        var pools: [String: Pool] = [:]
        var failure: (node: String, cause: String)?
        for brick in bricks {
            let node = core.peerName(brick.peer)
            if case .failure(let error) = answers[brick.peer] {
                failure = (node: node, cause: error.message)
            }
            guard case .success(let offers) = answers[brick.peer], let offer = offers[brick.index],
                let name = offer.pool
            else { continue }
            guard let percent = offer.poolUse, (0...100).contains(percent) else {
                failure = (node: node, cause: "LVM did not report the usage of \(name)")
                continue
            }
            guard percent >= PoolGrowth.highPercent else { continue }
            pools["\(name) on \(node)"] = Pool(
                name: name, node: node, percent: percent, growth: offer.poolGrowth)
        }
        let unchecked: FeatureFinding? = failure.map {
            FeatureFinding.notChecked(
                "the thin pools", of: volume.name, on: $0.node, cause: $0.cause, command: "lvs"
            ).with(CheckGap(hiding: ["THIN_POOL_FILLS"]))
        }
        let sorted = pools.sorted { $0.key < $1.key }
        guard let fullest = sorted.map(\.value).max(by: { $0.percent < $1.percent }) else {
            return unchecked
        }
        let uses = sorted.map { "\($0.key) is \(Int($0.value.percent))% full" }
        var finding = FeatureFinding(
            code: "THIN_POOL_FILLS", isError: fullest.percent >= fullPercent, volume: volume.name,
            why: "thin pool \(uses.joined(separator: ", "))",
            next: "delete snapshots that you no longer need, or add a disk to the volume group "
                + "on \(fullest.node) (vgextend) so that the thin pool can grow",
            command: "glustercli snapshot list \(volume.name)")
        if let unchecked {
            finding.why += "; \(unchecked.why)"
            finding.gap = unchecked.gap
        }
        if let growth = fullest.growth {
            finding.next = "extend the thin pool by running this command on \(fullest.node)"
            finding.command = command(growth, pool: fullest.name)
        }
        return finding
    }

    private static func command(_ growth: PoolGrowth, pool: String) -> String {
        var arguments = ["lvextend"]
        if growth.dataMiB > 0 { arguments += ["--size", "+\(growth.dataMiB)m"] }
        if growth.metadataMiB > 0 {
            arguments += ["--poolmetadatasize", "+\(growth.metadataMiB)m"]
        }
        return (arguments + [pool.shellWord]).joined(separator: " ")
    }
}
