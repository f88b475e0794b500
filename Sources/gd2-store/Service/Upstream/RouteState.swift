import GlusterModel

/// The current route to the store, and the result of its last check.
struct RouteState {
    var route: Route
    var client: RouteConnections.Client
    var answers = false
    /// The epoch of the store on this route, as of the last check.
    var epoch = Epoch(0)
    /// Whether the route has been checked since the daemon started.
    var hasCheckedRoute = false
    /// Successful checks since startup. A failed search is outdated if this has changed meanwhile.
    var successes = 0
    /// Routes that lead to a store that has lost the cluster's data.
    var emptied: Set<Route> = []
    var ownTriedAt: ContinuousClock.Instant?
    var users = RouteUsers()
    /// Calls since startup. Streams are not counted, because idle programs renew leases on them.
    var calls = 0
    /// The Raft term at the last check. A new term may mean a new leader.
    var term: UInt64 = 0
    /// When a check found a new term, and the number of the last user before that.
    var election: (seenAt: ContinuousClock.Instant, lastUser: Int)?

    /// When a watch last received a message.
    var fedAt: ContinuousClock.Instant?
    /// The start of the last regular check, and ``calls`` at that time.
    var checked: (at: ContinuousClock.Instant, calls: Int)?

    /// Whether a recent watch message can replace a check, which is still due after `quiet`.
    func isProvenByFeed(now: ContinuousClock.Instant, quiet: Duration) -> Bool {
        guard answers, !users.hasCalls, let fedAt, let checked else { return false }
        return calls == checked.calls && now - fedAt < Limits.fedFor && now - checked.at < quiet
    }

    /// Records the term of a successful read. Returns the calls that an election has lost.
    ///
    /// etcd does not resend a write that it forwarded to a dead leader, so the call would run until
    /// its timeout. A read in the new term proves that all surviving writes have been applied.
    mutating func read(term new: UInt64, now: ContinuousClock.Instant) -> [RouteUsers.End] {
        if term != 0, term != new { election = (now, users.last) }
        term = new
        guard let (seenAt, lastUser) = election, now - seenAt >= Limits.electionGrace else {
            return []
        }
        election = nil
        return users.endCalls(through: lastUser)
    }
}
