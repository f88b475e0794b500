import BrickFormat
package import Feature
import StoreSchema

extension Feature {
    /// Directories with a limit of what they may hold.
    package static let quota = Feature(
        name: QuotaLimits.feature, gate: .quota, options: QuotaOption.owned,
        daemons: [QuotaDaemon()])
}

extension FeatureGate {
    /// Older programs start no quota daemon, and keep no records of features.
    static let quota = FeatureGate("quota", schema: 3)
}
