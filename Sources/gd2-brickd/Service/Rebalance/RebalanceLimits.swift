import NIOCore

/// Limits on preparing and stopping a rebalance, and on searching for the files that it left.
enum RebalanceLimits {
    /// Must be less than gd2-rest's request timeout.
    static let search = Duration.seconds(6)
    static let searchWait = TimeAmount.seconds(8)
    /// Short, because gd2-pmap is waiting for the response and the run has already finished.
    static let finalScanTime = Duration.seconds(2)
    static let stopPolls = 30
    static let stopPoll = Duration.milliseconds(100)

    /// How long one call or background run reads directories from the disks.
    static let diskTurn = Duration.seconds(2)
    static let surveyedAtOnce = 8_000
    /// Must be less than the timeout of `MDSCalls.markMounted`.
    static let markingWait = Duration.seconds(25)
    /// New directories are marked at once while clients switch volfiles, and then less often.
    static let switchTime = Duration.seconds(10)
    static let sweepPause = Duration.milliseconds(50)
    static let lateSweepPause = Duration.seconds(2)
    static let watchTime = Duration.seconds(120)
    /// Repeated scans take at most one part in this many of a node's time.
    static let scanRestFactor = 1_000
    static let recentScanRestFactor = 50
    static let resetSample = 32
    /// A walk uses a new mount after this long, which limits the client's memory.
    static let walkTurn = Duration.seconds(20)
    static let walkPause = Duration.milliseconds(100)
    static let walkRetryMax = Duration.seconds(30)
    /// The longest time between two walks for a directory that stays damaged.
    static let repairRestMax = Duration.seconds(3_600)
    static let walkWait = Duration.seconds(24 * 3_600)
    static let stalledSeconds: UInt32 = 300
    /// How long add-brick waits for ACLs to be copied.
    static let aclWait = Duration.seconds(5)
    static let checkDelay = Duration.seconds(1)
    /// How long a saved mode is restored although a user may have changed it. The shorter limit
    /// applies if that adds permissions.
    static let restoringSeconds = 24 * 3_600
    static let wideningSeconds = 120
    static let listBufferBytes = 1 << 20
}
