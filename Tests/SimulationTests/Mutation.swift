import StoreAPI

/// A safeguard to disable, to check that the simulator detects the result. The real programs are
/// unchanged: the simulated environment defeats the safeguard.
enum Mutation: String, CaseIterable {
    /// gd2-brickd does not keep fencing tokens.
    case noFencing
    /// gd2-brickd sets volume IDs based on a stale view, and while other transactions use the
    /// directories.
    case noRivals
    /// Volume IDs are removed while the brick process is still running.
    case processesIgnored
    /// Writes compare neither the lock that they hold, nor their journal or job.
    case blindWrites
    /// Work that is deferred to a node isn't recorded.
    case leftForgotten
    /// Volume IDs aren't synced to disk before a step is reported as done.
    case unsyncedMarks
    /// glusterfsd doesn't lock its pid file, and gd2-brickd finds no running processes.
    case noAdoption
    /// gd2-brickd treats the view from its previous run as current.
    case oldViewEnds
    /// gd2-pmap uses only gd2-brickd's table, which lags behind a brick's own sign-in.
    case signInsIgnored
    /// The planner considers every node healthy.
    case blindPlanner
}

extension Set<Mutation> {
    func keeps(_ condition: Compare) -> Bool {
        guard contains(.blindWrites) else { return true }
        switch condition {
        case .createRevision(let key, let revision), .modRevision(let key, let revision):
            let keys = Store.keys
            return
                !(key.hasPrefix(keys.transactions) || key.hasPrefix(keys.jobs)
                || key.hasPrefix(keys.locks) && revision != 0)
        }
    }

    func keeps(_ operation: StoreAPI.Operation) -> Bool {
        guard contains(.leftForgotten), case .put(let key, _, _) = operation else { return true }
        return !key.hasPrefix(Store.keys.pendingCleanups)
    }
}
