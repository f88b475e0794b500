import StoreAPI

/// A safeguard to leave out, to check that the simulator notices. The real programs know nothing of
/// this: what surrounds them defeats it.
enum Mutation: String, CaseIterable {
    /// gd2-brickd forgets each coordinator at once.
    case noFencing
    /// gd2-brickd marks directories by an old view, and while other transactions use them.
    case noRivals
    /// Marks are removed although a process still runs there.
    case processesIgnored
    /// Writes compare neither the lock that they hold, nor their journal or job.
    case blindWrites
    /// Work that is left to a node isn't recorded.
    case leftForgotten
    /// Marks aren't synced to disk before a step is reported as done.
    case unsyncedMarks
    /// glusterfsd doesn't lock its pid file, and gd2-brickd finds no running processes.
    case noAdoption
    /// gd2-brickd takes the view of its last run for a current one.
    case oldViewEnds
    /// gd2-pmap uses only gd2-brickd's table, which is later than a brick's own sign-in.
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
