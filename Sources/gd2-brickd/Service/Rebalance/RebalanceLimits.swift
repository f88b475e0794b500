import NIOCore

/// Limits on stopping a rebalance and on searching for the files that it left behind.
enum RebalanceLimits {
    /// Must be less than gd2-rest's request timeout.
    static let search = Duration.seconds(6)
    static let searchWait = TimeAmount.seconds(8)
    /// Short, because gd2-pmap is waiting for the response and the run has already finished.
    static let finalScanTime = Duration.seconds(2)
    static let stopPolls = 30
    static let stopPoll = Duration.milliseconds(100)
}
