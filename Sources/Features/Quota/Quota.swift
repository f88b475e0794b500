import BrickFormat
public import Feature
import GlusterModel
import RESTAPI
public import StoreSchema

extension Feature {
    /// Directories with a limit of what they may hold.
    public static let quota = Feature(
        name: QuotaLimits.feature, gate: .quota, options: QuotaOption.owned,
        daemons: [QuotaDaemon()],
        nodeReconcilers: [QuotaReconciler().reconciler],
        handlers: CrawlQuestion.handlers + LimitQuestions.handlers,
        mounted: [Crawl.work, DirectoryLimits.work],
        routes: (QuotaRoutes.all + LimitRoutes.all).needing(.operator),
        measure: QuotaMetrics.measure)
}

extension FeatureGate {
    /// Older programs start no quota daemon, and keep no records of features.
    public static let quota = FeatureGate("quota", schema: 3)
}
