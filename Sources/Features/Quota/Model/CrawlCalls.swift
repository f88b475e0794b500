package import Feature
package import FeatureAPI
package import GlusterModel

/// The calls from gd2-rest to the nodes of a volume about their crawls.
package enum CrawlCalls {
    /// Starts any crawls that are needed.
    package static let start = NodeAction<VolumeID, Bool>("quota.start-crawls")
    /// Keyed by brick index.
    package static let progress = NodeQuery<VolumeID, [Int: BrickCrawl]>("quota.crawls")
}
