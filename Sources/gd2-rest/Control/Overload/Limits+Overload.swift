/// The limits that keep a large cluster stable under load.
extension Limits {
    /// A cluster with more nodes is wide. One query calls this many nodes at a time.
    static let nodesAtOnce = 64
    /// The concurrent calls of all such queries. They share one connection to gd2-store, which
    /// allows 1,000 streams.
    static let nodeCallsAtOnce = 128
    /// After this time, such a query starts no more calls.
    static let fanOutTime = Duration.seconds(10)
    /// The concurrent changes of one route in a large cluster.
    static let changesAtOnce = 16
    /// How long a further change waits for its turn: in a large cluster, and in a wide one.
    static let turnWait = Duration.seconds(20)
    static let wideTurnWait = Duration.seconds(2)
    /// The maximum length of one queue of ``Slots``.
    static let slotWaiters = 512
    /// Delays a refusal, so that clients that ignore `Retry-After` cannot use up the CPU.
    static let busyPause = Duration.milliseconds(750)
    /// How long doctor reports a refusal.
    static let busyReportedFor = Duration.seconds(60)
    /// The time that nodes get to check in again after an overload.
    static let overloadGrace = Duration.seconds(30)
    /// After this time, failover resumes although the overload continues.
    static let overloadHoldMax = Duration.seconds(300)
    /// After this time, changes are refused only while several voters are overloaded.
    static let oneSlowVoter = Duration.seconds(60)
    /// Replaces `sessionTTL` in a wide cluster, where voters can be slow to renew a lease.
    static let wideSessionTTL = Duration.seconds(20)
    static let renewalRetry = Duration.seconds(1)
}
