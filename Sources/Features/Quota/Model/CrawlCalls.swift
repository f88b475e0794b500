package import Feature
package import FeatureAPI
package import GlusterModel

/// The calls from gd2-rest to the nodes of a volume about their crawls.
package enum CrawlCalls {
    /// Starts those that are needed.
    package static let start = NodeAction<VolumeID, Bool>("quota.start-crawls")
    /// By the index of the brick.
    package static let progress = NodeQuery<VolumeID, [Int: BrickCrawl]>("quota.crawls")
}
