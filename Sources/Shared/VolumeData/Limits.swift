import NIOCore

enum Limits {
    /// In one question, whose arguments may have 64 KiB.
    static let volumesAsked = 250
    static let diskWait = TimeAmount.seconds(2)
    /// After this time a brick tells of the files that it has read: less than ``diskWait``.
    static let notesTime = Duration.milliseconds(1_500)
    /// How long all bricks are read, turn by turn.
    static let surveyTime = Duration.seconds(5)
    /// For reading the indices of a node's bricks. gd2-rest waits longer for the answer.
    static let examination = Duration.seconds(7)
    static let examinationWait = TimeAmount.seconds(8)
    /// How often, and for how long, the bricks of a set are examined again while they differ.
    static let surveyRounds = 8
    static let surveyRetryTime = Duration.seconds(4)
    /// The number of groups of files whose versions are compared in a dispersed set.
    static let versionBuckets = 64
    /// The number of volumes with new bricks that are examined in one run.
    static let fillsAtOnce = 16
    /// The maximum number of directories per set whose timestamps are compared in one run.
    static let directoriesAtOnce = 16
    static let readingPolls = 20
    static let readingPoll = Duration.milliseconds(25)
    /// After this time without a write, a dispersed file is no longer noted because of one.
    static let settlingSeconds = 60

    // MARK: Rebalance

    /// Less than gd2-rest waits for an answer.
    static let search = Duration.seconds(6)
    static let searchWait = TimeAmount.seconds(8)
    /// gd2-pmap waits for the answer, and the process has ended already.
    static let lastLook = Duration.seconds(2)
    static let stopPolls = 30
    static let stopPoll = Duration.milliseconds(100)
}
