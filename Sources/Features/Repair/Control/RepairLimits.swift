enum RepairLimits {
    /// The shortest delay is the lifetime of a node's lease.
    static let afterSeconds = 10...(30 * 86_400)
    static let atOnce = 1...64
    static let atOnceDefault = 2
    /// The number of nodes that time failures. One of them rebuilds bricks.
    static let watchers = 3
    /// A longer gap between surveys resets the timers, because a recovery may have been missed.
    static let surveyGap = Duration.seconds(60)
    /// The number of replacements that one run attempts.
    static let attemptsPerRun = 8
    /// After this many refusals, a brick loses its priority and counts as blocked.
    static let refusalsTolerated = 3
    static let firstRetry = Duration.seconds(10)
    static let longestRetry = Duration.seconds(300)
    /// The number of failures, and of refusals, in the stored status.
    static let entriesStored = 100
    /// The number of a node's addresses that are probed before the node is fenced.
    static let addressesProbed = 16
}
