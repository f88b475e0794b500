import BrickFormat
package import Feature
import StoreSchema

extension Feature {
    /// Limits on the size and file count of directories.
    package static let quota = Feature(
        name: QuotaLimits.feature, gate: .quota, options: QuotaOption.owned,
        daemons: [QuotaDaemon()])
}

extension FeatureGate {
    /// Older versions neither start the quota daemon nor store feature records.
    static let quota = FeatureGate("quota", schema: 3)
}
