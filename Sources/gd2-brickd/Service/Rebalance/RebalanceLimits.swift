import NIOCore

/// Limits on stopping a rebalance and on searching for the files that it left behind.
enum RebalanceLimits {
    /// Less than gd2-rest waits for an answer.
    static let search = Duration.seconds(6)
    static let searchWait = TimeAmount.seconds(8)
    /// gd2-pmap waits for the answer, and the process has ended already.
    static let lastLook = Duration.seconds(2)
    static let stopPolls = 30
    static let stopPoll = Duration.milliseconds(100)
}
