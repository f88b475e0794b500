import FeatureModel
import GlusterModel

extension QuotaOption {
    private static let showsLimits = "features.quota-deem-statfs"
    private static let defaultSoftLimit = "features.default-soft-limit"

    /// glusterd-quota.c, glusterd_quota_enable.
    static let whenOn: [String: String?] = [enabled: "on", objects: "on", showsLimits: "on"]

    /// glusterd-quota.c, glusterd_quota_disable.
    static let whenOff: [String: String?] = [
        enabled: "off", objects: "off", showsLimits: nil, defaultSoftLimit: nil,
        "features.soft-timeout": nil, "features.hard-timeout": nil, "features.alert-time": nil,
    ]

    /// The default soft limit: the percentage of a limit above which bricks log warnings.
    static func softPercent(of volume: Volume) -> Int {
        let text = volume.options[defaultSoftLimit] ?? "80%"
        return Int(Double(text.filter { $0 != "%" }) ?? 80)
    }
}
