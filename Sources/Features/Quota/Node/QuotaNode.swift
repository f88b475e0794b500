import Feature

extension NodePart {
    static let quota = NodePart(
        handlers: CrawlHandlers.all + LimitHandlers.all + [LimitScan.handler],
        mounted: [Crawl.work, DirectoryLimits.work], reconcilers: [QuotaReconciler().reconciler],
        measure: QuotaMetrics.measure)
}
