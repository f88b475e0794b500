/// Limits on collecting the state of bricks from their nodes.
enum SurveyLimits {
    /// The number of volumes per query. The arguments of a query are limited to 64 KiB.
    static let volumesQueried = 250
    /// The time limit for reading the heal entries of all bricks, page by page.
    static let surveyTime = Duration.seconds(5)
    /// How often, and for how long, the bricks of a set are examined again while they differ.
    static let surveyRounds = 8
    static let surveyRetryTime = Duration.seconds(4)
    /// How long the names of a new dispersed brick are compared for a request, and in each run of
    /// the task that follows the heal.
    static let nameTime = Duration.seconds(2)
    static let watchedNameTime = Duration.seconds(8)
    /// How often a planned stop waits another 8 s for glfsheal. The rest of the change must also
    /// fit into the 60 s of a request.
    static let writtenFilesRepeats = 4
    /// The number of volumes with new bricks that are examined in one run.
    static let fillsAtOnce = 16
    /// How many runs must find the same number of pending entries before a full heal starts.
    static let fillIdleRuns = 20
    /// Each round costs one sync per brick and one write to the store per node.
    static let countEvery = Duration.seconds(300)
    /// The number of counters that one call syncs.
    static let countersAtOnce = 16
    /// How long a reverted brick without a newer copy is reported.
    static let reversionWarningMs: Int64 = 24 * 3_600_000
}
