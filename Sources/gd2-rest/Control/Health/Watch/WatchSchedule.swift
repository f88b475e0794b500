import GlusterModel
import RESTAPI

/// Decides when ``HealthWatcher`` checks the cluster.
struct WatchSchedule: Sendable {
    private struct Check {
        var time: Duration
        var alive: Set<PeerID>
        var offline: Set<BrickID>
        var revision: Int64
    }

    private var last: Check?
    /// The used space of each volume at the last check, or nil if that check found a problem.
    private var usage: [UInt64?]?
    private var repeats = 0

    /// Returns true if a check is due, and records it. Checks compete with changes for the CPU and
    /// for LVM's locks, so on a busy node only a node's outage or return is checked at once.
    mutating func begin(
        at now: Duration, alive: Set<PeerID>, offline: Set<BrickID>, revision: Int64, isBusy: Bool,
        hasPending: Bool
    ) -> Bool {
        let check = Check(time: now, alive: alive, offline: offline, revision: revision)
        guard let last else {
            self.last = check
            return !isBusy
        }
        if last.revision != revision { repeats = 0 }
        let period =
            repeats >= Limits.healthChecksUntilIdle
            ? Limits.healthEveryIfIdle : isBusy ? Limits.healthEveryIfBusy : Limits.healthEvery
        let isDue =
            hasPending || last.alive != alive || now - last.time >= period
            || !isBusy && last.offline != offline
        if isDue { self.last = check }
        return isDue
    }

    /// Records the result of a check. Nil means that another node is checking the cluster.
    mutating func end(with found: DoctorInfo?) {
        // Rounded to MiB, because bricks may share a file system with logs.
        let used = (found?.volumes ?? []).map { $0.size.map { $0.used >> 20 } }
        let current = found?.findings.isEmpty == false ? nil : used
        repeats = current != nil && current == usage ? repeats + 1 : 0
        usage = current
    }
}
