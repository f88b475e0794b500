/// Limits on collecting the state of bricks from their nodes.
enum SurveyLimits {
    /// In one question, whose arguments may have 64 KiB.
    static let volumesAsked = 250
    /// How long all bricks are read, turn by turn.
    static let surveyTime = Duration.seconds(5)
    /// How often, and for how long, the bricks of a set are examined again while they differ.
    static let surveyRounds = 8
    static let surveyRetryTime = Duration.seconds(4)
    /// The number of volumes with new bricks that are examined in one run.
    static let fillsAtOnce = 16
}
