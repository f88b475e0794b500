import Disks
import EventLoops
import Feature
import FeatureModel
import Formats
import GD2Error
import GlusterModel
import NIOCore
import Synchronization

/// Measures the limits that statvfs(3) does not show: thin pools, including those that are not
/// devices, and the quota groups of btrfs. A failed query produces no sample.
final class SpaceMetrics: Sendable {
    private struct Cache {
        var created = ContinuousClock.now
        var groups: [String: [String: LogicalVolume]] = [:]
        var samples: [BrickID: [MetricSample]] = [:]
    }

    /// Each query starts a process.
    private static let cacheLifetime = Duration.seconds(60)

    private let cache = Mutex(Cache())
    /// The bricks whose `stat` has not returned. Another call would block another thread.
    private let blocked = Mutex<Set<BrickID>>([])

    func samples(of volume: Volume, on node: any NodeTools) async -> [MetricSample] {
        cache.withLock { if $0.created + Self.cacheLifetime < .now { $0 = Cache() } }
        var all: [MetricSample] = []
        for brick in volume.bricks(of: node.peer) {
            if let cached = cache.withLock({ $0.samples[brick.id] }) {
                all += cached
                continue
            }
            let samples = await limitUsage(of: brick, node) + poolUsage(of: brick, node)
            cache.withLock { $0.samples[brick.id] = samples }
            all += samples
        }
        return all
    }

    private func limitUsage(of brick: Brick, _ node: any NodeTools) async -> [MetricSample] {
        guard let space = DeviceSpace(of: brick), space.kind == .btrfs,
            let used = try? await Btrfs(on: node).referencedBytes(of: space.brick)
        else { return [] }
        let percent = used / max(space.bytes / 100, 1)
        return [MetricSample("gd2_brick_limit_used_percent", percent, ["brick": space.brick])]
    }

    private func poolUsage(of brick: Brick, _ node: any NodeTools) async -> [MetricSample] {
        guard blocked.withLock({ $0.insert(brick.id).inserted }) else { return [] }
        let found: DeviceNumber?? = await blocking(within: .seconds(3)) { () -> DeviceNumber? in
            defer { self.blocked.withLock { _ = $0.remove(brick.id) } }
            return DeviceNumber(of: "\(brick.path)")
        }
        guard let device = found ?? nil, let group = device.volumeGroup else { return [] }
        var volumes = cache.withLock { $0.groups[group] }
        if volumes == nil {
            volumes = (try? await VolumeGroup(group, on: node).volumes()) ?? [:]
            cache.withLock { [volumes] in $0.groups[group] = volumes }
        }
        guard let pool = volumes?.values.first(where: { $0.device == device })?.pool,
            let percent = volumes?[pool]?.usedPercent
        else { return [] }
        let labels = ["brick": "\(brick.path)", "pool": "\(group)/\(pool)"]
        return [MetricSample("gd2_thin_pool_used_percent", Int(percent), labels)]
    }
}
