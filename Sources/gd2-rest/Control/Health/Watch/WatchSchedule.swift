import GlusterModel

/// Decides when ``HealthWatcher`` checks the cluster.
struct WatchSchedule: Sendable {
    private struct Check {
        var time: Duration
        var alive: Set<PeerID>
        var offline: Set<BrickID>
    }

    private var last: Check?

    /// Returns true if a check is due, and records it. Checks compete with changes for the CPU and
    /// for LVM's locks, so on a busy node only a node's outage or return is checked at once.
    mutating func begin(
        at now: Duration, alive: Set<PeerID>, offline: Set<BrickID>, isBusy: Bool, hasPending: Bool
    ) -> Bool {
        let check = Check(time: now, alive: alive, offline: offline)
        guard let last else {
            self.last = check
            return !isBusy
        }
        let isDue =
            hasPending || last.alive != alive || now - last.time >= Limits.healthEveryIfBusy
            || !isBusy && (last.offline != offline || now - last.time >= Limits.healthEvery)
        if isDue { self.last = check }
        return isDue
    }
}
