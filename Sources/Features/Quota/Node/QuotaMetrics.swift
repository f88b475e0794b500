import BrickFormat
import Feature
import FeatureModel
import Formats
import GlusterModel

/// The limits of a volume's directories, and how much of each is used.
enum QuotaMetrics {
    /// Per volume. Each directory costs a call to the quota daemon and up to four series.
    private static let directoriesMax = 1_000

    /// Only the nodes of the first set report these metrics, because all nodes have the same
    /// values.
    static func measure(_ volume: Volume, _ node: any NodeTools) async -> [MetricSample] {
        guard volume.hasQuotaXattrs,
            volume.topology.subvolumes.first?.contains(where: { $0.peer == node.peer }) == true,
            let records = try? await node.records(QuotaLimits.self, QuotaLimits.feature, of: volume)
        else { return [] }
        let limited = records.filter { !$0.value.isEmpty }.sorted { $0.value.path < $1.value.path }
            .prefix(directoriesMax)
        let usages = try? await LimitHandlers.usage(of: limited.map(\.key), in: volume, node)
        return limited.flatMap { gfid, limits -> [MetricSample] in
            guard let usage = usages?[gfid] else { return [] }
            let labels = ["path": usage.path ?? limits.path]
            return [
                MetricSample("gd2_quota_used_bytes", usage.size, labels),
                MetricSample("gd2_quota_used_objects", usage.files + usage.directories, labels),
                limits.size.map { MetricSample("gd2_quota_limit_bytes", $0.hard, labels) },
                limits.objects.map { MetricSample("gd2_quota_limit_objects", $0.hard, labels) },
            ].compactMap(\.self)
        }
    }
}
